package io.ticketing.app.drills.faults.clients;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Strings the connections of unknown processes together. Nothing shows who opened them, so a client counts as succeeded
 * whenever another connection could be its own. The lock of {@link ClientTraffic} guards it.
 */
final class ConnectionSuccession {
    /** The connection on which a client was last served, and the number of that answer. */
    private record Use(TrackedConnection connection, long answer) {}

    private final Map<TrackedClient, Use> lastUses = new LinkedHashMap<>();
    private long answers;
    /** The number of the newest answer that came on a new connection or from another node. */
    private long lastMove;

    private int lastNode;

    /** Counts an answer on any connection. */
    void answered(TrackedConnection connection) {
        answers++;
        if (!connection.served || connection.relayed.node() != lastNode) {
            lastMove = answers;
        }
        lastNode = connection.relayed.node();
    }

    void used(TrackedClient client, TrackedConnection connection) {
        lastUses.put(client, new Use(connection, answers));
    }

    /** Returns the client whose connection closed last. */
    Optional<TrackedClient> vacancy() {
        return lastUses.values().stream()
                .map(Use::connection)
                .filter(connection -> !connection.isOpen())
                .max((one, other) -> Long.signum(one.closedNanos.orElseThrow() - other.closedNanos.orElseThrow()))
                .flatMap(connection -> connection.client);
    }

    /** A connection that closed before its lookup could belong to any client, so every later answer succeeds it. */
    boolean isSucceeded(TrackedClient client) {
        Use last = lastUses.get(client);
        return last != null && (last.connection().wasBrief ? answers : lastMove) > last.answer();
    }
}
