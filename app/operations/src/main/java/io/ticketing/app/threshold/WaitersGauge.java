package io.ticketing.app.threshold;

import io.ticketing.observer.ObservedKey;

/** How many wait for a key. */
final class WaitersGauge implements Gauge {
    private final Peaks peaks;

    WaitersGauge(int limit) {
        this.peaks = new Peaks(limit);
    }

    @Override
    public void see(ObservedKey key, long nowNanos) {
        peaks.note(key.key(), key.waiters());
    }

    @Override
    public void measure(Watched watched, long nowNanos, Passed passed) {
        watched.forEachContended(key -> peaks.note(key.key(), key.waiters()));
        peaks.reportAndForget(passed);
    }
}
