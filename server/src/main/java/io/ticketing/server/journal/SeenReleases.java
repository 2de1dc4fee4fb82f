package io.ticketing.server.journal;

import io.ticketing.observer.proto.ReleaseEntry;
import io.ticketing.protocol.Key;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.loop.ConnectionDirectory;
import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.LockWatcher;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers who sent the latest releases that did not come over the holder's connection. An ordinary release costs one
 * comparison. The lock table's thread writes this object, and any thread may ask it.
 */
final class SeenReleases implements LockWatcher {
    static final int KEPT = 8_192;

    private final ConnectionDirectory connections;
    private final Map<Lock, ConnectionInfo> releasers = new ConcurrentHashMap<>();

    /** A client with a pool of connections makes these all the time, so they must not push out the others. */
    private final ArrayDeque<Lock> byHoldersClient = new ArrayDeque<>();

    private final ArrayDeque<Lock> byOthers = new ArrayDeque<>();

    private record Lock(Key key, long fencingToken) {}

    SeenReleases(ConnectionDirectory connections) {
        this.connections = connections;
    }

    @Override
    public void onEffect(Effect effect, long nowNanos) {
        if (effect instanceof Effect.Released released
                && released.requester().connection() != released.holderConnection()) {
            connections.find(released.requester().connection()).ifPresent(releaser -> remember(released, releaser));
        }
    }

    private void remember(Effect.Released released, ConnectionInfo releaser) {
        boolean isHoldersClient = connections
                .find(released.holderConnection())
                .filter(holder ->
                        holder.remote().host().equals(releaser.remote().host())
                                && holder.credential()
                                        .name()
                                        .equals(releaser.credential().name()))
                .isPresent();
        ArrayDeque<Lock> order = isHoldersClient ? byHoldersClient : byOthers;
        for (Key key : released.keys().keys()) {
            Lock lock = new Lock(key, released.fencingToken());
            releasers.put(lock, releaser);
            order.add(lock);
            if (order.size() > KEPT) {
                releasers.remove(order.remove());
            }
        }
    }

    boolean confirms(ReleaseEntry release, Sender sender) {
        Key key = Key.adopt(release.getKey().toByteArray());
        ConnectionInfo releaser = key == null ? null : releasers.get(new Lock(key, release.getFencingToken()));
        return releaser != null && sender.isClientOf(releaser);
    }
}
