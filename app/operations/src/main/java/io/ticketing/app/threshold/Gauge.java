package io.ticketing.app.threshold;

import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedKey;

/** Measures what one threshold is about. One thread at a time. */
interface Gauge {
    /** An event that was not seen before. */
    default void see(ObservedEvent event) {}

    /** A key that changed. */
    default void see(ObservedKey key, long nowNanos) {}

    /** Another node took over then. */
    default void seeLeaderChange(long atNanos) {}

    /** Reports what passes the threshold now, or has passed it since the last time. */
    void measure(Watched watched, long nowNanos, Passed passed);

    /** Hears of each thing that passes, with its figure; at most once of each. */
    @FunctionalInterface
    interface Passed {
        void report(AlarmSubject about, double figure);
    }

    static Gauge of(Threshold threshold) {
        return switch (threshold) {
            case Threshold.Waiters waiters -> new WaitersGauge(waiters.limit());
            case Threshold.WaitTime wait -> new WaitGauge(wait.limitNanos());
            case Threshold.Share share -> new ShareGauge(share);
            case Threshold.Rate rate -> new RateGauge(rate);
            case Threshold.Expiries expiries -> new ExpiriesGauge(expiries);
            case Threshold.LeaderChanges changes -> new LeaderChangesGauge(changes);
            case Threshold.NodeDown _ -> new NodeDownGauge();
        };
    }
}
