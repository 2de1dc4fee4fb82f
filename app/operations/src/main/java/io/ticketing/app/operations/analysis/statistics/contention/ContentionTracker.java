package io.ticketing.app.operations.analysis.statistics.contention;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.Grouping;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.OpenWaits;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.locks.WaitQueues;
import io.ticketing.app.operations.analysis.locks.WaiterGroup;
import io.ticketing.app.operations.analysis.series.SlidingWindow;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.KeyMirror;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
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
 * Keeps the statistics of recently contended keys, owner ids, connections and hosts for each {@link TimeWindow}. Their
 * number is limited: a new entry evicts the one that has been idle longest. {@link EventCounts} defines how each event
 * is counted.
 */
public final class ContentionTracker implements LockListener {
    private static final long SECOND = 1_000_000_000L;

    private final Map<Grouping, BoundedMap<Subject, Map<TimeWindow, SlidingWindow<EventCounts>>>> groups =
            new EnumMap<>(Grouping.class);
    private final InsightLimits limits;
    private final OpenWaits open;
    private final WaitQueues queues;
    private final KeyMirror keys;

    public ContentionTracker(InsightLimits limits, OpenWaits open) {
        this.limits = limits;
        this.open = open;
        this.queues = open.queues();
        this.keys = open.keys();
    }

    /** Returns the sliding windows of all keys, owner ids, connections or hosts, as {@code grouping} selects. */
    private BoundedMap<Subject, Map<TimeWindow, SlidingWindow<EventCounts>>> group(Grouping grouping) {
        int limit = grouping == Grouping.KEY ? limits.keys() : limits.others();
        return groups.computeIfAbsent(grouping, _ -> new BoundedMap<>(limit, true));
    }

    @Override
    public void refused(ReportedEvent event, Client client) {
        count(event, event, 0);
    }

    @Override
    public void waitEnded(EndedSpan wait) {
        if (wait.end() != null) {
            count(wait.end(), wait.request(), wait.lastedNanos());
        }
        waited(
                Subject.allOf(wait.request()),
                wait.span().fromNanos(),
                wait.span().toNanos());
    }

    @Override
    public void holdEnded(EndedSpan hold) {
        if (hold.end() != null && hold.span().outcome() != LockSpan.SpanOutcome.RETURNED) {
            count(hold.end(), hold.request(), hold.lastedNanos());
        }
    }

    /**
     * Sums a key's counts over those intervals of the time window that end after {@code fromNanos}. The counts are
     * empty if the key was not contended.
     */
    public EventCounts of(Key key, TimeWindow window, long fromNanos, long nowNanos) {
        EventCounts sum = new EventCounts();
        var windows = group(Grouping.KEY).get(new Subject.OfKey(key));
        if (windows != null) {
            Objects.requireNonNull(windows.get(window)).forEach(nowNanos, (slot, beginNanos) -> {
                if (beginNanos + window.nanos() / TimeWindow.SLOTS > fromNanos) {
                    sum.add(slot);
                }
            });
        }
        return sum;
    }

    /**
     * Counts an outcome for the request's keys, owner id, connection and host. A release alone is not contention, so it
     * is counted only for those that already have statistics.
     */
    private void count(ReportedEvent outcome, ReportedEvent request, long lastedNanos) {
        boolean isContention = outcome.kind() != ObservedEvent.Kind.RELEASED;
        long micros = TimeUnit.NANOSECONDS.toMicros(lastedNanos);
        for (Subject subject : Subject.allOf(request)) {
            note(subject, isContention, outcome.atNanos(), slot -> slot.add(outcome, micros));
        }
    }

    @Override
    public void queued(ReportedEvent event, Client client) {
        for (Subject subject : Subject.allOf(event)) {
            int waiting = Math.max(1, queues.of(subject).size());
            note(subject, true, event.atNanos(), slot -> slot.noteWaiting(waiting));
        }
    }

    /**
     * Records an ended wait in every time interval that it extended into, so that the chart of waiters does not drop to
     * zero between two events.
     */
    private void waited(List<Subject> subjects, long fromNanos, long toNanos) {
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

    /**
     * Returns how many keys, owner ids, connections or hosts (as {@code grouping} selects) lost their statistics to the
     * size limit.
     */
    public long leftOut(Grouping grouping) {
        return group(grouping).dropped();
    }

    /**
     * Returns the statistics of all contended keys, owner ids, connections or hosts, as {@code grouping} selects. Keys
     * that have waiters are included even if no event was seen for them.
     */
    public List<ContentionStatistics> statistics(Grouping grouping, TimeWindow window, long firstNanos, long nowNanos) {
        var group = group(grouping);
        List<ContentionStatistics> rows = new ArrayList<>();
        group.forEach((subject, windows) -> rows.add(sum(subject, windows, window, firstNanos, nowNanos)));
        rows.removeIf(row -> !row.isContended());
        if (grouping == Grouping.KEY) {
            keys.contended().keySet().stream()
                    .map(Subject.OfKey::new)
                    .filter(key -> !group.containsKey(key))
                    .limit(2L * limits.keys() - rows.size())
                    .forEach(key -> rows.add(sum(key, emptyWindows(), window, firstNanos, nowNanos)));
        }
        return List.copyOf(rows);
    }

    /**
     * Sums the counts of one key, owner id, connection or host over a time window. Rates and the series of waiters go
     * back no further than the first event, and the newest interval is incomplete.
     */
    private ContentionStatistics sum(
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
        List<WaiterGroup> waiting = open.of(subject, nowNanos);
        List<Integer> trend = IntStream.range(
                        TimeWindow.SLOTS - Math.clamp(seenSlots, 1, TimeWindow.SLOTS), TimeWindow.SLOTS)
                .mapToObj(slot -> {
                    long start = nowNanos - coveredNanos + slot * slotNanos;
                    return Math.max(
                            slots.get(slot).peakWaiting(waitersQueuedBefore(waiting, start + 1)),
                            waitersQueuedBefore(waiting, start + slotNanos));
                })
                .toList();
        EventCounts sum = new EventCounts();
        slots.forEach(sum::add);
        if (subject instanceof Subject.OfKey(Key key)) {
            ReportedKey state = keys.all().get(key);
            return state == null
                    ? sum.statistics(subject, 0, 0, seconds, trend)
                    : sum.statistics(subject, state.waiters(), state.oldestWaiterSinceNanos(), seconds, trend);
        }
        Collection<Wait> waits = queues.of(subject);
        long sinceNanos = waits.stream().mapToLong(Wait::sinceNanos).min().orElse(0);
        return sum.statistics(subject, waits.size(), sinceNanos, seconds, trend);
    }

    private static int waitersQueuedBefore(List<WaiterGroup> waiting, long nanos) {
        return waiting.stream()
                .filter(group -> group.sinceNanos() < nanos)
                .mapToInt(WaiterGroup::count)
                .sum();
    }
}
