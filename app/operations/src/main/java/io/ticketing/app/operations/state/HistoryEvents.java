package io.ticketing.app.operations.state;

import io.ticketing.observer.ReportedEvent;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * The events that were read from the servers' history, as opposed to received live. This class is immutable, and its
 * instances are compared by identity.
 */
public final class HistoryEvents {
    /** The value before any history has been read. */
    public static final HistoryEvents NONE = new HistoryEvents(List.of(), Map.of());

    private final List<Batch> batches;
    private final Map<String, Long> lastSequences;

    /**
     * Consecutive events from one node.
     *
     * @param node the name of the node that reported the events
     * @param outagesBefore the outages between the previous batch and this one
     */
    public record Batch(String node, List<ReportedEvent> events, List<Outage> outagesBefore) {
        /** Creates a batch that follows the previous batch without an outage. */
        public Batch(String node, List<ReportedEvent> events) {
            this(node, events, List.of());
        }
    }

    /**
     * Copies the events of a history.
     *
     * @param batches the history's newest events, oldest first
     * @param lastSequences the sequence number of the history's last event, by server id
     */
    public HistoryEvents(Collection<Batch> batches, Map<String, Long> lastSequences) {
        this.batches = List.copyOf(batches);
        this.lastSequences = Map.copyOf(lastSequences);
    }

    /** Returns the history's newest events, oldest first. */
    public List<Batch> batches() {
        return batches;
    }

    /** Returns the sequence number of this server's last event in the history, or 0 if there is none. */
    public long lastSequence(ServerFacts server) {
        return lastSequences.getOrDefault(server.welcome().getServerId(), 0L);
    }

    /** Returns the live changes without the events that the history already contains or has counted as missed. */
    public Changes newIn(Changes live, ServerFacts server) {
        long last = lastSequence(server);
        if (last == 0 || live.events().isEmpty()) {
            return live;
        }
        List<ReportedEvent> later = live.events().stream()
                .dropWhile(event -> event.sequence() <= last)
                .toList();
        return live.withEvents(
                later,
                later.isEmpty()
                        ? 0
                        : Math.min(live.missedEvents(), later.getFirst().sequence() - last - 1));
    }
}
