package io.ticketing.app.drills.faults.clients;

import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;

/**
 * An event in the clients' traffic that a fault waits for, such as the third grant of {@code account:*}.
 *
 * @param ordinal which of the matching events is meant, counted from 1 and from the moment when the waiting begins
 * @param keys the keys whose events count; all keys if it is empty
 */
public record ClientEvent(int ordinal, Kind kind, Optional<KeyPattern> keys) {
    /** The next grant of any key. */
    public static final ClientEvent NEXT_GRANT = new ClientEvent(1, Kind.GRANT, Optional.empty());

    /** The next acquire of any key. */
    public static final ClientEvent NEXT_ACQUIRE = new ClientEvent(1, Kind.ACQUIRE, Optional.empty());

    /** What happens on the wire. */
    public enum Kind {
        /** A client sends an acquire. */
        ACQUIRE,
        /** A node answers an acquire with a grant. */
        GRANT,
        /** A node answers a release. A pause starts sooner, when the client sends the release. */
        RELEASE
    }

    boolean matches(Kind happened, List<Key> affected) {
        return happened == kind
                && keys.map(pattern -> affected.stream().anyMatch(pattern::matches))
                        .orElse(true);
    }
}
