package io.ticketing.app.insight;

import io.ticketing.app.state.BoundedMap;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tells a forced release from a holder's own. On the wire they are the same, so it goes by who sent it: another machine, or on the
 * holder's machine, while others waited, a connection that had not acted for that client before. Clients spread their requests
 * over connections and connect anew, which must not look like force.
 */
final class ForcedReleases {
    private static final int MAX_CONNECTIONS = 20_000;

    /** Nobody reads a token and forces it sooner. */
    private static final long MIN_HELD_MILLIS = 1_000;

    /** For whom each address acted last. */
    private final Map<String, Subject.OfOwner> clients = new BoundedMap<>(MAX_CONNECTIONS, true);

    /** Of the holders of keys that were waited for, by token: the state may lose a holder before the event of its release comes. */
    private final Map<Long, String> holderAddresses = new BoundedMap<>(MAX_CONNECTIONS, false);

    void see(ObservedKey state) {
        ObservedHolder holder = state.holder();
        if (holder != null && state.waiters() > 0) {
            holderAddresses.put(holder.fencingToken(), holder.address());
        }
    }

    void granted(ObservedEvent grant) {
        clients.put(grant.address(), new Subject.OfOwner(grant.owner()));
    }

    /** After a change of leader every client has a new connection, so that only its machine tells. */
    boolean isForced(ObservedEvent release, @Nullable ObservedEvent grant, boolean isOfEarlierLeader) {
        String shown = holderAddresses.remove(release.fencingToken());
        String holder = grant == null ? shown : grant.address();
        Subject.OfOwner client = new Subject.OfOwner(release.owner());
        Subject.OfOwner before = clients.put(release.address(), client);
        // Owners of wire 0.4 name a connection, not a client: there any known connection may be the holder's second
        // one.
        boolean actedForIt = release.wire() == WireVersion.V0_4 ? before != null : client.equals(before);
        if (holder == null || holder.isEmpty() || release.address().isEmpty() || holder.equals(release.address())) {
            return false;
        }
        return !Subject.hostOf(holder).equals(Subject.hostOf(release.address()))
                || (!actedForIt
                        && !isOfEarlierLeader
                        && release.row() == MatrixRow.R1
                        && release.heldMillis() >= MIN_HELD_MILLIS);
    }
}
