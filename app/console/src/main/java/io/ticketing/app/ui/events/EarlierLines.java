package io.ticketing.app.ui.events;

import io.ticketing.app.archive.EventLine;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.EarlierEvents;
import io.ticketing.observer.ObservedEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Joins the lines of the servers' history to the lines that were seen live. The two overlap. */
final class EarlierLines {
    private final List<EventLine> lines = new ArrayList<>();
    private EventLine.@Nullable Happened previous;

    private EarlierLines() {}

    /** The history's lines, followed by those live lines that the history lacks; oldest first. */
    static List<EventLine> joined(ConsoleState state, List<EventLine> live) {
        List<EventLine> later = withoutEarlier(state, live);
        long liveOutagesFromMillis = later.stream()
                .filter(EventLine.OfOutage.class::isInstance)
                .mapToLong(EventLine::wallMillis)
                .findFirst()
                .orElse(Long.MAX_VALUE);
        EarlierLines joined = new EarlierLines();
        for (EarlierEvents.Batch batch : state.earlier().batches()) {
            batch.outagesBefore().stream()
                    .filter(outage -> outage.wallMillis() < liveOutagesFromMillis)
                    .forEach(outage -> joined.add(new EventLine.OfOutage(outage)));
            batch.events().forEach(event -> joined.add(new EventLine.Happened(event, batch.node())));
        }
        // What was said before the first live event about missing events is worked out anew.
        later.stream()
                .takeWhile(line -> !(line instanceof EventLine.Happened))
                .filter(EventLine.OfOutage.class::isInstance)
                .forEach(joined::add);
        List<EventLine> rest = later.stream()
                .dropWhile(line -> !(line instanceof EventLine.Happened))
                .toList();
        if (!rest.isEmpty()) {
            joined.add(rest.getFirst());
            joined.lines.addAll(rest.subList(1, rest.size()));
        }
        return joined.lines;
    }

    /** The numbers of events count only within one start of a server, so before a restart their times decide. */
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
            boolean isEarlier = line instanceof EventLine.Happened(ObservedEvent event, String node)
                    && (isBeforeRestart
                            ? event.wallMillis() <= lastMillis
                            : event.sequence() <= lastSequences.getOrDefault(node, 0L));
            if (!isEarlier) {
                newestFirst.add(line);
            }
        }
        return newestFirst.reversed();
    }

    /** Adds a line, and says so where an event does not follow the one before. */
    private void add(EventLine line) {
        if (line.isRestart()) {
            previous = null;
        }
        if (line instanceof EventLine.Happened next) {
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
