package io.ticketing.app.drills.faults.clients;

import io.ticketing.server.relay.RelayedConnection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** The state of one connection through the relay. The lock of {@link ClientTraffic} guards it. */
final class TrackedConnection {
    final RelayedConnection relayed;
    /** The unanswered acquires, by request id. */
    final Map<Long, Span.Waiting> acquires = new HashMap<>();
    /** The request ids of the unanswered releases of known holds. Keep-alive probes are not among them. */
    final Set<Long> releases = new HashSet<>();
    /** The holds whose grants the relay is still delaying, or was until recently. */
    final List<Span.Holding> delayed = new ArrayList<>();

    /** Empty until the lookup of the process has ended. */
    Optional<TrackedClient> client = Optional.empty();
    /** Whether the lookup has ended without finding a process. */
    boolean anonymous;
    /** Whether a node has decided an acquire, rather than only redirected it or lost its leadership. */
    boolean served;
    /** Replies reach the client no earlier than this, because they queue behind a delayed one. */
    long blockedUntilNanos;

    TrackedConnection(RelayedConnection relayed, long openedNanos) {
        this.relayed = relayed;
        this.blockedUntilNanos = openedNanos;
    }

    OptionalInt clientId() {
        return client.stream().mapToInt(TrackedClient::id).findFirst();
    }

    boolean belongsTo(int id) {
        return client.isPresent() && client.get().id() == id;
    }
}
