package io.ticketing.app.threshold;

/** Which nodes are not seen. */
final class NodeDownGauge implements Gauge {
    @Override
    public void measure(Watched watched, long nowNanos, Passed passed) {
        watched.forEachUnseen((client, sinceNanos) -> {
            long unseenNanos = nowNanos - sinceNanos;
            if (unseenNanos > Threshold.NodeDown.GRACE_NANOS) {
                passed.report(new AlarmSubject.OfNode(client), unseenNanos);
            }
        });
    }
}
