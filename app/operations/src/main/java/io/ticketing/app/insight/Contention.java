package io.ticketing.app.insight;

import io.ticketing.app.state.BoundedMap;
import io.ticketing.app.state.KeyMirror;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The figures of the subjects that were contended lately, over each {@link TimeWindow}. Bounded: a new subject takes the place of the
 * one that has been quiet for longest. What an event counts for is in {@link EventCounts}.
 */
final class Contention {
    private static final long SECOND = 1_000_000_000L;

    private final Map<Grouping, BoundedMap<Subject, Map<TimeWindow, SlidingWindow<EventCounts>>>> groups =
            new EnumMap<>(Grouping.class);
    private final Limits limits;
    private final OpenWaits open;
    private final Queues queues;
    private final KeyMirror keys;

    Contention(Limits limits, OpenWaits open) {
        this.limits = limits;
        this.open = open;
        this.queues = open.queues();
        this.keys = open.keys();
    }

    /** The windows of each subject. */
    private BoundedMap<Subject, Map<TimeWindow, SlidingWindow<EventCounts>>> group(Grouping grouping) {
        int limit = grouping == Grouping.KEY ? limits.keys() : limits.others();
        return groups.computeIfAbsent(grouping, _ -> new BoundedMap<>(limit, true));
    }

    /** Counts an outcome for the subjects of this request. A release alone is no contention, and gives nobody figures. */
    void count(ObservedEvent outcome, ObservedEvent request, long lastedNanos) {
        boolean isContention = outcome.kind() != ObservedEvent.Kind.RELEASED;
        long micros = TimeUnit.NANOSECONDS.toMicros(lastedNanos);
        for (Subject subject : Subject.allOf(request)) {
            note(subject, isContention, outcome.atNanos(), slot -> slot.add(outcome, micros));
        }
    }

    void queued(ObservedEvent event) {
        for (Subject subject : Subject.allOf(event)) {
            int waiting = Math.max(1, queues.of(subject).size());
            note(subject, true, event.atNanos(), slot -> slot.noteWaiting(waiting));
        }
    }

    /** Notes a wait that ended in the slots that it lasted into, so that a trend does not fall to nothing between two events. */
    void waited(List<Subject> subjects, long fromNanos, long toNanos) {
        for (Subject subject : subjects) {
            group(subject.grouping())
                    .computeIfAbsent(subject, _ -> emptyWindows())
                    .forEach((window, slots) -> {
                        long slotNanos = window.nanos() / TimeWindow.SLOTS;
                        slots.spread(
                                Math.ceilDiv(fromNanos, slotNanos) * slotNanos,
                                toNanos,
                                (slot, _) -> slot.noteWaitingAtStart());
                    });
        }
    }

    private void note(Subject subject, boolean mayAdd, long atNanos, Consumer<EventCounts> count) {
        var group = group(subject.grouping());
        if (mayAdd || group.containsKey(subject)) {
            group.computeIfAbsent(subject, _ -> emptyWindows())
                    .forEach((_, window) -> count.accept(window.at(atNanos)));
        }
    }

    private static Map<TimeWindow, SlidingWindow<EventCounts>> emptyWindows() {
        Map<TimeWindow, SlidingWindow<EventCounts>> windows = new EnumMap<>(TimeWindow.class);
        for (TimeWindow window : TimeWindow.values()) {
            windows.put(window, new SlidingWindow<>(window.nanos(), TimeWindow.SLOTS, EventCounts::new));
        }
        return windows;
    }

    /** How many subjects made room for others. */
    long leftOut(Grouping grouping) {
        return group(grouping).dropped();
    }

    /** Of all contended subjects, also of keys that are waited for and of which no event was seen. */
    List<Figures> figures(InsightQuery query, long firstNanos, long nowNanos) {
        var group = group(query.grouping());
        List<Figures> rows = new ArrayList<>();
        group.forEach((subject, windows) -> rows.add(sum(subject, windows, query.window(), firstNanos, nowNanos)));
        rows.removeIf(row -> !row.isContended());
        if (query.grouping() == Grouping.KEY) {
            keys.contended().keySet().stream()
                    .map(Subject.OfKey::new)
                    .filter(key -> !group.containsKey(key))
                    .limit(2L * limits.keys() - rows.size())
                    .forEach(key -> rows.add(sum(key, emptyWindows(), query.window(), firstNanos, nowNanos)));
        }
        return List.copyOf(rows);
    }

    /** Rates and trend reach back no further than the first event; the last slot is still being filled. */
    private Figures sum(
            Subject subject,
            Map<TimeWindow, SlidingWindow<EventCounts>> windows,
            TimeWindow window,
            long firstNanos,
            long nowNanos) {
        long slotNanos = window.nanos() / TimeWindow.SLOTS;
        long coveredNanos = slotNanos * (TimeWindow.SLOTS - 1) + Math.floorMod(nowNanos, slotNanos);
        double seconds = Math.clamp(nowNanos - firstNanos, SECOND, coveredNanos) / (double) SECOND;
        long seenSlots = Math.floorDiv(nowNanos, slotNanos) - Math.floorDiv(firstNanos, slotNanos) + 1;
        List<EventCounts> slots = Objects.requireNonNull(windows.get(window)).upTo(nowNanos);
        List<Waiters> waiting = open.of(subject, nowNanos);
        List<Integer> trend = IntStream.range(
                        TimeWindow.SLOTS - Math.clamp(seenSlots, 1, TimeWindow.SLOTS), TimeWindow.SLOTS)
                .mapToObj(slot -> {
                    long start = nowNanos - coveredNanos + slot * slotNanos;
                    return Math.max(
                            slots.get(slot).mostWaiting(cameBefore(waiting, start + 1)),
                            cameBefore(waiting, start + slotNanos));
                })
                .toList();
        EventCounts sum = new EventCounts();
        slots.forEach(sum::add);
        if (subject instanceof Subject.OfKey(Key key)) {
            ObservedKey state = keys.all().get(key);
            return state == null
                    ? sum.figures(subject, 0, 0, seconds, trend)
                    : sum.figures(subject, state.waiters(), state.oldestWaiterSinceNanos(), seconds, trend);
        }
        Collection<Wait> waits = queues.of(subject);
        long sinceNanos = waits.isEmpty() ? 0 : waits.iterator().next().sinceNanos();
        return sum.figures(subject, waits.size(), sinceNanos, seconds, trend);
    }

    private static int cameBefore(List<Waiters> waiting, long nanos) {
        return waiting.stream()
                .filter(waiters -> waiters.sinceNanos() < nanos)
                .mapToInt(Waiters::count)
                .sum();
    }
}
