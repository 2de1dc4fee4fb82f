package io.ticketing.app.operations.recording;

import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.recording.SignalEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * The updates that the console has received in the last hour, or fewer if they are many. A node loses its history with
 * its process, unless it stores it on disk, and the console is then the only witness. This class is not thread-safe.
 */
final class RecentSignals {
    private static final long KEPT_NANOS = TimeUnit.HOURS.toNanos(1);
    /** The memory is given up in about this many steps. */
    private static final int SEGMENTS = 8;
    /** A copy of the state shares its keys with the updates, so this many of them weigh as much as one update. */
    private static final int SHARED_KEYS = 16;

    private final KnownNodes known;
    private final long limit;
    private final ArrayDeque<Segment> segments = new ArrayDeque<>();
    private long weight;

    /** The state of all nodes at one instant, and the updates that followed. */
    private static final class Segment {
        private final long startNanos;
        private final List<SignalEntry> state;
        private final long stateWeight;
        private final List<SignalEntry> updates = new ArrayList<>();
        private long updatesWeight;

        Segment(long startNanos, List<SignalEntry> state) {
            this.startNanos = startNanos;
            this.state = state;
            this.stateWeight = state.stream()
                            .mapToLong(entry -> SignalBuffer.weightOf(entry.signal()))
                            .sum()
                    / SHARED_KEYS;
        }
    }

    /**
     * Creates an empty memory.
     *
     * @param known the current state, which must already include each update that is added
     * @param limit the number of updates, keys and events to keep
     */
    RecentSignals(KnownNodes known, long limit) {
        this.known = known;
        this.limit = limit;
    }

    void add(SignalEntry entry) {
        if (segments.isEmpty()) {
            segments.add(new Segment(entry.atNanos(), List.of()));
        }
        Segment last = segments.getLast();
        int added = SignalBuffer.weightOf(entry.signal());
        last.updates.add(withoutQueues(entry));
        last.updatesWeight += added;
        weight += added;
        if (last.updatesWeight > Math.max(limit / SEGMENTS, last.stateWeight)
                || entry.atNanos() - last.startNanos > KEPT_NANOS / SEGMENTS) {
            beginSegment(entry.atNanos());
        }
    }

    /**
     * Each change of a watched key repeats its whole queue, which would soon outweigh all else. A replay builds the
     * queues from the events.
     */
    private static SignalEntry withoutQueues(SignalEntry entry) {
        if (!(entry.signal() instanceof Signal.Delta delta)
                || delta.changed().stream().allMatch(key -> key.queue().isEmpty())) {
            return entry;
        }
        List<ReportedKey> keys = delta.changed().stream()
                .map(key -> key.queue().isEmpty()
                        ? key
                        : key.withWaiters(key.waiters(), key.oldestWaiterSinceNanos(), List.of()))
                .toList();
        return new SignalEntry(
                entry.atNanos(),
                entry.node(),
                new Signal.Delta(keys, delta.gone(), delta.keysInAll(), delta.changes(), delta.asOfNanos()));
    }

    private void beginSegment(long nowNanos) {
        Segment next = new Segment(nowNanos, known.entries(nowNanos));
        weight += next.stateWeight;
        while (!segments.isEmpty() && (weight > limit || isTooOld(segments.getFirst(), nowNanos))) {
            Segment oldest = segments.removeFirst();
            weight -= oldest.stateWeight + oldest.updatesWeight;
        }
        segments.add(next);
    }

    private static boolean isTooOld(Segment segment, long nowNanos) {
        return nowNanos - segment.updates.getLast().atNanos() > KEPT_NANOS;
    }

    /** Returns the oldest state that is kept, followed by all updates since. */
    List<SignalEntry> all() {
        List<SignalEntry> all = new ArrayList<>(segments.isEmpty() ? List.of() : segments.getFirst().state);
        segments.forEach(segment -> all.addAll(segment.updates));
        return all;
    }

    /** Returns the instant at which {@link #all} begins, or empty if nothing has been received. */
    OptionalLong startNanos() {
        return segments.isEmpty() ? OptionalLong.empty() : OptionalLong.of(segments.getFirst().startNanos);
    }

    void clear() {
        segments.clear();
        weight = 0;
    }
}
