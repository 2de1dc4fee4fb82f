package io.ticketing.server.journal;

import io.ticketing.observer.proto.ReleaseEntry;
import io.ticketing.protocol.Key;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Grantee;
import io.ticketing.server.loop.ConnectionDirectory;
import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.LockWatcher;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Remembers the latest releases that did not come over the holder's connection. An ordinary release costs one comparison.
 * The lock table's thread writes this object, and any thread may ask it.
 */
final class SeenReleases implements LockWatcher {
    static final int KEPT = 8_192;

    /** An operator needs longer than this to see a lock and release it. */
    private static final long SHORT_HOLD_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ConnectionDirectory connections;
    private final Map<Lock, ExplainableRelease> releases = new ConcurrentHashMap<>();

    /** A client with a pool of connections makes these all the time, so they must not push out the others. */
    private final ArrayDeque<Lock> shortHolds = new ArrayDeque<>();

    /** Behind a proxy, an operator looks like the holder's client. */
    private final ArrayDeque<Lock> longHolds = new ArrayDeque<>();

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
        boolean isByOther = isByOther(released, releaser);
        ArrayDeque<Lock> order =
                isByOther ? byOthers : released.heldNanos() < SHORT_HOLD_NANOS ? shortHolds : longHolds;
        for (Key key : released.keys().keys()) {
            Lock lock = new Lock(key, released.fencingToken());
            releases.put(lock, new ExplainableRelease(releaser, isByOther));
            order.add(lock);
            if (order.size() > KEPT) {
                releases.remove(order.remove());
            }
        }
    }

    private boolean isByOther(Effect.Released released, ConnectionInfo releaser) {
        String host = releaser.remote().host();
        String name = releaser.credential().name();
        Grantee inherited = released.inheritedGrantee();
        if (inherited != null) {
            return !inherited.tokenName().equals(name)
                    || !hostOf(inherited.address())
                            .equals(hostOf(releaser.remote().toString()));
        }
        return connections
                .find(released.holderConnection())
                .filter(holder -> !holder.remote().host().equals(host)
                        || !holder.credential().name().equals(name))
                .isPresent();
    }

    private static String hostOf(String address) {
        return address.substring(0, address.lastIndexOf(':') + 1);
    }

    Optional<ExplainableRelease> find(ReleaseEntry release) {
        return Optional.ofNullable(Key.adopt(release.getKey().toByteArray()))
                .map(key -> releases.get(new Lock(key, release.getFencingToken())));
    }
}
