package io.ticketing.app.ui.events;

import io.ticketing.app.archive.EventLine;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.observer.ReportedEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;

/** A bounded buffer of the newest event lines. It is not thread-safe. */
final class RecentEvents {
    private final ArrayDeque<EventLine> lines = new ArrayDeque<>();
    private int limit;
    private String node = "";
    private long added;
    private long dropped;

    RecentEvents(int limit) {
        this.limit = limit;
    }

    void limit(int next) {
        limit = next;
        evictOldest();
    }

    /** Returns the number of lines ever added. */
    long added() {
        return added;
    }

    /** Returns the number of lines evicted since the buffer was last cleared. */
    long dropped() {
        return dropped;
    }

    int size() {
        return lines.size();
    }

    void clear() {
        lines.clear();
        dropped = 0;
    }

    /** Adds lines for the newly arrived events, for missed events and for outages, and returns the new lines. */
    List<EventLine> add(Frame frame) {
        List<EventLine> fresh = linesOf(frame);
        lines.addAll(fresh);
        added += fresh.size();
        evictOldest();
        return fresh;
    }

    /**
     * Inserts the events from the servers' stored history before the events observed live. If an event is in both, the
     * history's copy is kept.
     */
    void addEarlier(ConsoleState state) {
        List<EventLine> joined = HistoryLineMerger.joined(state, all());
        clear();
        lines.addAll(joined);
        evictOldest();
    }

    private void evictOldest() {
        while (lines.size() > limit) {
            lines.removeFirst();
            dropped++;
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
                fresh.add(new EventLine.OfEvent(events.get(place), node));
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

    /** Returns at most the given number of the newest lines, oldest first. */
    List<EventLine> newest(long max) {
        return newest(lines.descendingIterator(), _ -> true, max);
    }

    /**
     * Returns at most the given number of the newest lines that pass. The input and the result are both oldest first.
     */
    static List<EventLine> newest(List<EventLine> lines, Predicate<EventLine> passes, long max) {
        return newest(lines.reversed().iterator(), passes, max);
    }

    private static List<EventLine> newest(Iterator<EventLine> newestFirst, Predicate<EventLine> passes, long max) {
        List<EventLine> found = new ArrayList<>();
        while (newestFirst.hasNext() && found.size() < max) {
            EventLine line = newestFirst.next();
            if (passes.test(line)) {
                found.add(line);
            }
        }
        Collections.reverse(found);
        return found;
    }
}
