package io.ticketing.app.console.views.events;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.observer.ReportedEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/** A bounded buffer of the newest event lines. It is not thread-safe. */
final class RecentEvents {
    private final ArrayDeque<EventLine> lines = new ArrayDeque<>();
    private final EventGaps gaps = new EventGaps();
    private final int limit;
    private String node = "";
    private long added;
    private int generation;

    RecentEvents(int limit) {
        this.limit = limit;
    }

    /** Returns the number of lines ever added. */
    long added() {
        return added;
    }

    /** Returns a number that changes whenever the lines are replaced, and not just added to. */
    int generation() {
        return generation;
    }

    /** Returns the position of the oldest line. The next line that is added gets the position {@link #added}. */
    long firstPosition() {
        return added - lines.size();
    }

    int size() {
        return lines.size();
    }

    EventGaps gaps() {
        return gaps;
    }

    void clear() {
        lines.clear();
        gaps.clear();
        generation++;
    }

    /** Adds lines for the newly arrived events, for missed events and for outages. */
    void add(Frame frame) {
        List<EventLine> fresh = linesOf(frame);
        lines.addAll(fresh);
        fresh.forEach(gaps::add);
        added += fresh.size();
        evictOldest();
    }

    /**
     * Inserts the events from the servers' stored history before the events observed live. If an event is in both, the
     * history's copy is kept.
     */
    void addEarlier(ConsoleState state) {
        List<EventLine> joined = HistoryLineMerger.joined(state, all());
        clear();
        lines.addAll(joined);
        joined.forEach(gaps::add);
        evictOldest();
    }

    private void evictOldest() {
        while (lines.size() > limit) {
            gaps.removeOldest(lines.removeFirst());
        }
    }

    private List<EventLine> linesOf(Frame frame) {
        List<ReportedEvent> events = frame.events();
        List<EventLine> fresh = new ArrayList<>(events.size() + frame.outages().size() + 2);
        Deque<Frame.PositionedOutage> outages = new ArrayDeque<>(frame.outages());
        int sourceFrom = frame.newSource().map(Frame.NewSource::eventsBefore).orElse(0);
        for (int place = 0; place <= events.size(); place++) {
            while (!outages.isEmpty() && outages.getFirst().eventsBefore() <= place) {
                fresh.add(new EventLine.OfOutage(outages.removeFirst().outage()));
            }
            if (place == 0 && frame.missedEvents() > 0) {
                fresh.add(new EventLine.Gap(frame.missedEvents(), timeAt(events, 0)));
            }
            if (place == sourceFrom) {
                node = frame.newSource()
                        .map(Frame.NewSource::name)
                        .orElseGet(frame.state().nodes()::sourceName);
                if (frame.newSource().isPresent() && !(lines.isEmpty() && place == 0)) {
                    fresh.add(new EventLine.Source(node, timeAt(events, place)));
                }
            }
            if (place < events.size()) {
                fresh.add(OwnForceReleases.marked(new EventLine.OfEvent(events.get(place), node), frame.state()));
            }
        }
        return fresh;
    }

    /** Returns the time of the event at the given index or, if there is none, the time of the last event or line. */
    private long timeAt(List<ReportedEvent> events, int place) {
        if (place < events.size()) {
            return events.get(place).wallMillis();
        }
        if (!events.isEmpty()) {
            return events.getLast().wallMillis();
        }
        return lines.isEmpty() ? 0 : lines.getLast().wallMillis();
    }

    /** Returns a copy of all lines, oldest first. */
    List<EventLine> all() {
        return new ArrayList<>(lines);
    }

    /** Returns at most {@code max} lines, oldest first, from this position on or else from the oldest line on. */
    List<EventLine> from(long position, int max) {
        long count = Math.min(added - position, lines.size());
        List<EventLine> newestFirst = new ArrayList<>();
        Iterator<EventLine> older = lines.descendingIterator();
        for (long left = count; left > 0; left--) {
            EventLine line = older.next();
            if (left <= max) {
                newestFirst.add(line);
            }
        }
        return newestFirst.reversed();
    }
}
