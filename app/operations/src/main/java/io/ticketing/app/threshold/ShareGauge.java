package io.ticketing.app.threshold;

import io.ticketing.observer.ObservedEvent;

/** Which share of acquires is refused. */
final class ShareGauge implements Gauge {
    private static final double PERCENT = 100;

    private final Threshold.Share threshold;
    private final SlidingCount answers;
    private final SlidingCount refusals;

    ShareGauge(Threshold.Share threshold) {
        this.threshold = threshold;
        this.answers = new SlidingCount(threshold.windowNanos());
        this.refusals = new SlidingCount(threshold.windowNanos());
    }

    @Override
    public void see(ObservedEvent event) {
        if (RefusalKind.isAnswer(event)) {
            answers.add(event.atNanos(), 1);
            refusals.add(event.atNanos(), threshold.refusal().is(event) ? 1 : 0);
        }
    }

    @Override
    public void measure(Watched watched, long nowNanos, Passed passed) {
        long all = answers.sum(nowNanos);
        double percent = all < Threshold.Share.LEAST_ANSWERS ? 0 : PERCENT * refusals.sum(nowNanos) / all;
        if (percent > threshold.percent()) {
            passed.report(new AlarmSubject.OfServer(), percent);
        }
    }
}
