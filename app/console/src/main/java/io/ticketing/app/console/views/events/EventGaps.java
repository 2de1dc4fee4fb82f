package io.ticketing.app.console.views.events;

import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.state.Outage;
import io.ticketing.observer.ReportedEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Keeps the times in which events were missed or may have been. A filtered list has no markers, and must still not look
 * complete. This class is not thread-safe.
 */
final class EventGaps {
    private final Deque<Period> gaps = new ArrayDeque<>();
    private long lastEventMillis;
    private Optional<Period> dropped = Optional.empty();

    /** The time from the last event before a gap to its end, on the server's wall clock. An unknown bound is 0. */
    record Period(long fromMillis, long untilMillis) {
        private Period spanning(Period other) {
            return new Period(Math.min(fromMillis, other.fromMillis), Math.max(untilMillis, other.untilMillis));
        }
    }

    /**
     * The times in which a filter's matches may be missing.
     *
     * @param unloaded the time before the oldest event in memory, which the server's history may still have
     * @param missed one period around all other gaps
     */
    record Hidden(Optional<Period> unloaded, Optional<Period> missed) {}

    /** Takes the next line. Lines must be added oldest first. */
    void add(EventLine line) {
        if (line instanceof EventLine.OfEvent(ReportedEvent event, var _)) {
            // The history and a replay load only their newest events.
            if (lastEventMillis == 0 && event.sequence() > 1) {
                dropped = Optional.of(new Period(0, line.wallMillis()));
            }
            lastEventMillis = line.wallMillis();
        } else if (isGap(line)) {
            gaps.add(new Period(lastEventMillis, Math.max(lastEventMillis, line.wallMillis())));
        }
    }

    /** Forgets the oldest of the lines that were added. The time up to a forgotten event is a gap too. */
    void removeOldest(EventLine line) {
        if (line instanceof EventLine.OfEvent) {
            dropped = Optional.of(new Period(0, line.wallMillis()));
        } else if (isGap(line)) {
            gaps.removeFirst();
        }
    }

    void clear() {
        gaps.clear();
        lastEventMillis = 0;
        dropped = Optional.empty();
    }

    /** Returns the times that may hide a match. Without a filter, the list's markers tell of them. */
    Hidden hiding(EventFilter filter) {
        Predicate<Period> matters =
                period -> !filter.isEmpty() && filter.range().overlap(period.fromMillis(), period.untilMillis());
        // A gap before the oldest event in memory is already a part of the unloaded time.
        long unloadedUntil = dropped.map(Period::untilMillis).orElse(Long.MIN_VALUE);
        return new Hidden(
                dropped.filter(matters),
                gaps.stream()
                        .filter(gap -> gap.fromMillis() != 0 || gap.untilMillis() > unloadedUntil)
                        .filter(matters)
                        .reduce(Period::spanning));
    }

    /**
     * A server counts the events that it could not deliver, so a lost connection is no gap by itself. Nobody counts the
     * last events of a process or a leader that has ended.
     */
    private static boolean isGap(EventLine line) {
        return switch (line) {
            case EventLine.OfEvent _ -> false;
            case EventLine.Gap _, EventLine.Source _ -> true;
            case EventLine.OfOutage(Outage outage) ->
                switch (outage.kind()) {
                    case NO_HISTORY, RESTART, OTHER_SERVER, NEW_LEADER -> true;
                    case CONNECTION_LOST, CONNECTION_BACK, NODE_RESTART, NO_LEADER, NO_MAJORITY -> false;
                };
        };
    }
}
