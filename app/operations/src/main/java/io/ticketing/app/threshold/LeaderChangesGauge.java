package io.ticketing.app.threshold;

/** How often another node takes over. */
final class LeaderChangesGauge implements Gauge {
    private final Threshold.LeaderChanges threshold;
    private final SlidingCount changes;

    LeaderChangesGauge(Threshold.LeaderChanges threshold) {
        this.threshold = threshold;
        this.changes = new SlidingCount(threshold.windowNanos());
    }

    @Override
    public void seeLeaderChange(long atNanos) {
        changes.add(atNanos, 1);
    }

    @Override
    public void measure(Watched watched, long nowNanos, Passed passed) {
        long count = changes.sum(nowNanos);
        if (count > threshold.limit()) {
            passed.report(new AlarmSubject.OfServer(), count);
        }
    }
}
