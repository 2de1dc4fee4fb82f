package io.ticketing.app.threshold;

import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedKey;

/** How long somebody waits for a key, or waited until now. */
final class WaitGauge implements Gauge {
    private static final double NANOS_PER_MILLI = 1e6;

    private final Peaks peaks;

    WaitGauge(long limitNanos) {
        this.peaks = new Peaks(limitNanos);
    }

    @Override
    public void see(ObservedEvent event) {
        event.keys().forEach(key -> peaks.note(key, event.waitedMillis() * NANOS_PER_MILLI));
    }

    @Override
    public void measure(Watched watched, long nowNanos, Passed passed) {
        watched.forEachContended(key -> note(key, nowNanos));
        peaks.reportAndForget(passed);
    }

    private void note(ObservedKey key, long nowNanos) {
        peaks.note(key.key(), nowNanos - key.oldestWaiterSinceNanos());
    }
}
