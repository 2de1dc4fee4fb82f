package io.ticketing.app.threshold;

import io.ticketing.observer.ObservedEvent;

/** How many leases end without a release. */
final class ExpiriesGauge implements Gauge {
    private final Threshold.Expiries threshold;
    private final SlidingCount expiries;

    ExpiriesGauge(Threshold.Expiries threshold) {
        this.threshold = threshold;
        this.expiries = new SlidingCount(threshold.windowNanos());
    }

    @Override
    public void see(ObservedEvent event) {
        if (event.kind() == ObservedEvent.Kind.EXPIRED) {
            expiries.add(event.atNanos(), 1);
        }
    }

    @Override
    public void measure(Watched watched, long nowNanos, Passed passed) {
        long count = expiries.sum(nowNanos);
        if (count > threshold.limit()) {
            passed.report(new AlarmSubject.OfServer(), count);
        }
    }
}
