package io.ticketing.app.operations.analysis.statistics.contention;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.OpenWaits;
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
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Keeps the statistics of recently contended keys for each {@link TimeWindow}. Their
 * number is limited: a new entry evicts the one that has been idle longest. {@link EventCounts} defines how each event
 * is counted.
 */
public final class ContentionTracker implements LockListener {
    private static final long SECOND = 1_000_000_000L;

    private final BoundedMap<Key, Map<TimeWindow, SlidingWindow<EventCounts>>> byKey;
    private final int maxKeys;
    private final OpenWaits open;
    private final WaitQueues queues;
    private final KeyMirror keys;

    public ContentionTracker(int maxKeys, OpenWaits open) {
        this.maxKeys = maxKeys;
        this.byKey = new BoundedMap<>(maxKeys, true);
        this.open = open;
        this.queues = open.queues();
        this.keys = open.keys();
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
        waited(wait.request().keys(), wait.span().fromNanos(), wait.span().toNanos());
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
        var windows = byKey.get(key);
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
     * Counts an outcome for the request's keys. A release alone is not contention, so it
     * is counted only for those that already have statistics.
     */
    private void count(ReportedEvent outcome, ReportedEvent request, long lastedNanos) {
        boolean isContention = outcome.kind() != ObservedEvent.Kind.RELEASED;
        long micros = TimeUnit.NANOSECONDS.toMicros(lastedNanos);
        for (Key key : request.keys()) {
            note(key, isContention, outcome.atNanos(), slot -> slot.add(outcome, micros));
        }
    }

    @Override
    public void queued(ReportedEvent event, Client client) {
        for (Key key : event.keys()) {
            int waiting = Math.max(1, queues.of(new Subject.OfKey(key)).size());
            note(key, true, event.atNanos(), slot -> slot.noteWaiting(waiting));
        }
    }

    /**
     * Records an ended wait in every time interval that it extended into, so that the chart of waiters does not drop to
     * zero between two events.
     */
    private void waited(List<Key> wanted, long fromNanos, long toNanos) {
        for (Key key : wanted) {
            byKey.computeIfAbsent(key, _ -> emptyWindows()).forEach((window, slots) -> {
                long slotNanos = window.nanos() / TimeWindow.SLOTS;
                slots.spread(
                        Math.ceilDiv(fromNanos, slotNanos) * slotNanos,
                        toNanos,
                        (slot, _) -> slot.noteWaitingAtStart());
            });
        }
    }

    private void note(Key key, boolean mayAdd, long atNanos, Consumer<EventCounts> count) {

        if (mayAdd || byKey.containsKey(key)) {
            byKey.computeIfAbsent(key, _ -> emptyWindows()).forEach((_, window) -> count.accept(window.at(atNanos)));
        }
    }

    private static Map<TimeWindow, SlidingWindow<EventCounts>> emptyWindows() {
        Map<TimeWindow, SlidingWindow<EventCounts>> windows = new EnumMap<>(TimeWindow.class);
        for (TimeWindow window : TimeWindow.values()) {
            windows.put(window, new SlidingWindow<>(window.nanos(), TimeWindow.SLOTS, EventCounts::new));
        }
        return windows;
    }

    /** Returns how many keys lost their statistics to the size limit. */
    public long leftOut() {
        return byKey.dropped();
    }

    /**
     * Returns the statistics of all contended keys. Keys
     * that have waiters are included even if no event was seen for them.
     */
    public List<ContentionStatistics> statistics(TimeWindow window, long firstNanos, long nowNanos) {

        List<ContentionStatistics> rows = new ArrayList<>();
        byKey.forEach((key, windows) -> rows.add(sum(key, windows, window, firstNanos, nowNanos)));
        rows.removeIf(row -> !row.isContended());

        keys.contended().keySet().stream()
                .filter(key -> !byKey.containsKey(key))
                .limit(2L * maxKeys - rows.size())
                .forEach(key -> rows.add(sum(key, emptyWindows(), window, firstNanos, nowNanos)));
        return List.copyOf(rows);
    }

    /**
     * Sums the counts of one key over a time window. Rates and the series of waiters go
     * back no further than the first event, and the newest interval is incomplete.
     */
    private ContentionStatistics sum(
            Key key,
            Map<TimeWindow, SlidingWindow<EventCounts>> windows,
            TimeWindow window,
            long firstNanos,
            long nowNanos) {
        long slotNanos = window.nanos() / TimeWindow.SLOTS;
        long coveredNanos = slotNanos * (TimeWindow.SLOTS - 1) + Math.floorMod(nowNanos, slotNanos);
        double seconds = Math.clamp(nowNanos - firstNanos, SECOND, coveredNanos) / (double) SECOND;
        long seenSlots = Math.floorDiv(nowNanos, slotNanos) - Math.floorDiv(firstNanos, slotNanos) + 1;
        List<EventCounts> slots = Objects.requireNonNull(windows.get(window)).upTo(nowNanos);
        List<WaiterGroup> waiting = open.of(new Subject.OfKey(key), nowNanos);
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
        ReportedKey state = keys.all().get(key);
        return state == null
                ? sum.statistics(key, 0, 0, seconds, trend)
                : sum.statistics(key, state.waiters(), state.oldestWaiterSinceNanos(), seconds, trend);
    }

    private static int waitersQueuedBefore(List<WaiterGroup> waiting, long nanos) {
        return waiting.stream()
                .filter(group -> group.fromNanos() < nanos)
                .mapToInt(WaiterGroup::count)
                .sum();
    }
}
