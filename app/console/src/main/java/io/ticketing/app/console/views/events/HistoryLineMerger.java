package io.ticketing.app.console.views.events;

import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.HistoryEvents;
import io.ticketing.observer.ReportedEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Merges the event lines read from the servers' stored history with the lines that the console observed live. An event
 * may be in both.
 */
final class HistoryLineMerger {
    private final List<EventLine> lines = new ArrayList<>();
    private EventLine.@Nullable OfEvent previous;

    private HistoryLineMerger() {}

    /**
     * Returns the lines from the servers' stored history, followed by the live lines that the history lacks, oldest
     * first.
     */
    static List<EventLine> joined(ConsoleState state, List<EventLine> live) {
        List<EventLine> later = withoutEarlier(state, live);
        long liveOutagesFromMillis = later.stream()
                .filter(EventLine.OfOutage.class::isInstance)
                .mapToLong(EventLine::wallMillis)
                .findFirst()
                .orElse(Long.MAX_VALUE);
        HistoryLineMerger joined = new HistoryLineMerger();
        for (HistoryEvents.Batch batch : state.earlier().batches()) {
            batch.outagesBefore().stream()
                    .filter(outage -> outage.wallMillis() < liveOutagesFromMillis)
                    .forEach(outage -> joined.add(new EventLine.OfOutage(outage)));
            batch.events().forEach(event -> joined.add(new EventLine.OfEvent(event, batch.node())));
        }
        // Drop the lines about missing events that precede the first live event, because add() computes them again.
        later.stream()
                .takeWhile(line -> !(line instanceof EventLine.OfEvent))
                .filter(EventLine.OfOutage.class::isInstance)
                .forEach(joined::add);
        List<EventLine> rest = later.stream()
                .dropWhile(line -> !(line instanceof EventLine.OfEvent))
                .toList();
        if (!rest.isEmpty()) {
            joined.add(rest.getFirst());
            joined.lines.addAll(rest.subList(1, rest.size()));
        }
        return joined.lines;
    }

    /**
     * Returns the live lines that the history does not contain. Sequence numbers are valid only within one run of a
     * server, so events from before a restart are compared by time.
     */
    private static List<EventLine> withoutEarlier(ConsoleState state, List<EventLine> live) {
        Map<String, Long> lastSequences = new HashMap<>();
        state.nodes()
                .all()
                .forEach(node -> lastSequences.put(node.name(), state.earlier().lastSequence(node.facts())));
        long lastMillis = state.earlier().batches().stream()
                .filter(batch -> !batch.events().isEmpty())
                .mapToLong(batch -> batch.events().getLast().wallMillis())
                .max()
                .orElse(Long.MIN_VALUE);
        List<EventLine> newestFirst = new ArrayList<>();
        boolean isBeforeRestart = false;
        for (EventLine line : live.reversed()) {
            isBeforeRestart |= line.isRestart();
            boolean isEarlier = line instanceof EventLine.OfEvent(ReportedEvent event, String node)
                    && (isBeforeRestart
                            ? event.wallMillis() <= lastMillis
                            : event.sequence() <= lastSequences.getOrDefault(node, 0L));
            if (!isEarlier) {
                newestFirst.add(line);
            }
        }
        return newestFirst.reversed();
    }

    /**
     * Adds a line. If an event does not directly follow the previous one, a line is inserted before it that marks the
     * missed events or the switch to another node.
     */
    private void add(EventLine line) {
        if (line.isRestart()) {
            previous = null;
        }
        if (line instanceof EventLine.OfEvent next) {
            if (previous != null) {
                long missed = next.event().sequence() - previous.event().sequence() - 1;
                if (missed < 0 || !previous.node().equals(next.node())) {
                    lines.add(new EventLine.Source(next.node(), next.wallMillis()));
                } else if (missed > 0) {
                    lines.add(new EventLine.Gap(missed, next.wallMillis()));
                }
            }
            previous = next;
        }
        lines.add(line);
    }
}
