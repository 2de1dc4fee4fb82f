package io.ticketing.app.operations.recording.compare;

import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.replay.StoreSeeker;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The event counts and durations of a whole recording, overall and for each key. Events that the server reported from
 * before the start of the recording are not counted. Instances are immutable.
 *
 * @param events the number of events that were seen
 * @param missed the number of events that were missed
 * @param leftOut the number of events that are counted only in {@code all}, because there were too many keys
 */
public record RecordingTotals(
        Path file, long lengthNanos, long events, long missed, Totals all, Map<Key, Totals> byKey, long leftOut) {
    /**
     * The maximum number of keys for which events are counted separately. Keys are admitted in the order of their first
     * event.
     */
    public static final int MAX_KEYS = 10_000;

    /**
     * Returns whether this key's event counts are known, even if they are all zero. They are unknown if the key may
     * have been left out because there were too many keys.
     */
    boolean hasTotalsOf(Key key) {
        return leftOut == 0 || byKey.containsKey(key);
    }

    /**
     * Reads the whole recording and returns its totals.
     *
     * @throws java.io.UncheckedIOException if the file can no longer be read
     */
    public static RecordingTotals of(Recording recording) {
        long lengthNanos = recording.endNanos() - recording.startNanos();
        StoreSeeker seeker = new StoreSeeker(recording, lengthNanos);
        Count count = new Count(recording.startNanos());
        var _ = seeker.store().listen((_, changes) -> count.add(changes));
        var _ = seeker.keysAt(recording.endNanos());
        return count.of(recording.path(), lengthNanos);
    }

    /** Accumulates the totals while the recording is read. */
    private static final class Count {
        private final long startNanos;
        private final EventCounts all = new EventCounts();
        private final Map<Key, EventCounts> byKey = new HashMap<>();
        private long events;
        private long missed;
        private long leftOut;

        Count(long startNanos) {
            this.startNanos = startNanos;
        }

        /**
         * Counts the events of one state update. The events that the update reports as missed happened before its first
         * event, so they count only if that event is within the recording.
         */
        void add(Changes changes) {
            if (changes.events().isEmpty() || isSinceStart(changes.events().getFirst())) {
                missed += changes.missedEvents();
            }
            changes.events().stream().filter(this::isSinceStart).forEach(this::add);
        }

        private boolean isSinceStart(ReportedEvent event) {
            return event.atNanos() - startNanos >= 0;
        }

        private void add(ReportedEvent event) {
            events++;
            if (event.isKeepAlive()) {
                return;
            }
            boolean endsHold =
                    event.kind() == ObservedEvent.Kind.RELEASED || event.kind() == ObservedEvent.Kind.EXPIRED;
            long millis = endsHold ? event.heldMillis() : event.waitedMillis();
            all.add(event, millis);
            for (Key key : event.keys()) {
                if (byKey.size() < MAX_KEYS || byKey.containsKey(key)) {
                    byKey.computeIfAbsent(key, _ -> new EventCounts()).add(event, millis);
                } else {
                    leftOut++;
                }
            }
        }

        RecordingTotals of(Path file, long lengthNanos) {
            Map<Key, Totals> keys = byKey.entrySet().stream()
                    .collect(Collectors.toUnmodifiableMap(
                            Map.Entry::getKey, entry -> entry.getValue().totals()));
            return new RecordingTotals(file, lengthNanos, events, missed, all.totals(), keys, leftOut);
        }
    }
}
