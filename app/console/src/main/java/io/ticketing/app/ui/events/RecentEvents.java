package io.ticketing.app.ui.events;

import io.ticketing.app.archive.EventLine;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.observer.ObservedEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;

/** The newest lines, as many as its limit allows. On one thread. */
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
        shed();
    }

    /** How many lines were ever added. */
    long added() {
        return added;
    }

    /** How many lines there was no more room for since it was last cleared. */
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

    /** Takes what a frame tells, and returns it. */
    List<EventLine> add(Frame frame) {
        List<EventLine> fresh = linesOf(frame);
        lines.addAll(fresh);
        added += fresh.size();
        shed();
        return fresh;
    }

    /** Puts the events of the servers' past before those seen live, and in place of those that are among both. */
    void addEarlier(ConsoleState state) {
        List<EventLine> joined = EarlierLines.joined(state, all());
        clear();
        lines.addAll(joined);
        shed();
    }

    private void shed() {
        while (lines.size() > limit) {
            lines.removeFirst();
            dropped++;
        }
    }

    private List<EventLine> linesOf(Frame frame) {
        List<ObservedEvent> events = frame.events();
        List<EventLine> fresh = new ArrayList<>(events.size() + frame.outages().size() + 2);
        Deque<Frame.PlacedOutage> outages = new ArrayDeque<>(frame.outages());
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
                fresh.add(new EventLine.Happened(events.get(place), node));
            }
        }
        return fresh;
    }

    /** Of the event at this place, or where none follows of the last one there was. */
    private long timeAt(List<ObservedEvent> events, int place) {
        if (place < events.size()) {
            return events.get(place).wallMillis();
        }
        if (!events.isEmpty()) {
            return events.getLast().wallMillis();
        }
        return lines.isEmpty() ? 0 : lines.getLast().wallMillis();
    }

    /** All lines as they are now, oldest first. */
    List<EventLine> all() {
        return new ArrayList<>(lines);
    }

    /** The newest of them, at most so many, oldest first. */
    List<EventLine> newest(long most) {
        return newest(lines.descendingIterator(), _ -> true, most);
    }

    /** The newest of these lines that pass, at most so many; both oldest first. */
    static List<EventLine> newest(List<EventLine> lines, Predicate<EventLine> passes, long most) {
        return newest(lines.reversed().iterator(), passes, most);
    }

    private static List<EventLine> newest(Iterator<EventLine> newestFirst, Predicate<EventLine> passes, long most) {
        List<EventLine> found = new ArrayList<>();
        while (newestFirst.hasNext() && found.size() < most) {
            EventLine line = newestFirst.next();
            if (passes.test(line)) {
                found.add(line);
            }
        }
        Collections.reverse(found);
        return found;
    }
}
