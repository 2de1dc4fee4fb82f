package io.ticketing.app.state;

import io.ticketing.observer.ReportedEvent;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The events that came from the servers' past, as opposed to live. Immutable, and equal only to itself. */
public final class EarlierEvents {
    /** No past was read. */
    public static final EarlierEvents NONE = new EarlierEvents(List.of(), Map.of());

    private final List<Batch> batches;
    private final Map<String, Long> lastSequences;

    /**
     * Events in order.
     *
     * @param node the name of the node that told them
     * @param outagesBefore the outages between the previous batch and this one
     */
    public record Batch(String node, List<ReportedEvent> events, List<Outage> outagesBefore) {
        /** Events that follow the previous batch without an outage. */
        public Batch(String node, List<ReportedEvent> events) {
            this(node, events, List.of());
        }
    }

    /**
     * What a past had.
     *
     * @param batches its newest events, oldest first
     * @param lastSequences the number of its last event, by server id
     */
    public EarlierEvents(Collection<Batch> batches, Map<String, Long> lastSequences) {
        this.batches = List.copyOf(batches);
        this.lastSequences = Map.copyOf(lastSequences);
    }

    /** The newest of them, oldest first. */
    public List<Batch> batches() {
        return batches;
    }

    /** The number of the last event of this server that the past had; 0 for none. */
    public long lastSequence(ServerFacts server) {
        return lastSequences.getOrDefault(server.welcome().getServerId(), 0L);
    }

    /** What this server tells live, without the events that the past has told or counted as missed. */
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
