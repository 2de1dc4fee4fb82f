package io.ticketing.app.threshold;

import io.ticketing.observer.ObservedEvent;

/** How many acquires are refused a second. */
final class RateGauge implements Gauge {
    private static final double NANOS_PER_SECOND = 1e9;

    private final Threshold.Rate threshold;
    private final SlidingCount refusals;

    RateGauge(Threshold.Rate threshold) {
        this.threshold = threshold;
        this.refusals = new SlidingCount(threshold.windowNanos());
    }

    @Override
    public void see(ObservedEvent event) {
        if (threshold.refusal().is(event)) {
            refusals.add(event.atNanos(), 1);
        }
    }

    @Override
    public void measure(Watched watched, long nowNanos, Passed passed) {
        double perSecond = refusals.sum(nowNanos) * NANOS_PER_SECOND / threshold.windowNanos();
        if (perSecond > threshold.perSecond()) {
            passed.report(new AlarmSubject.OfServer(), perSecond);
        }
    }
}
