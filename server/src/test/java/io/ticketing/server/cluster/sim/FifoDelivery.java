package io.ticketing.server.cluster.sim;

/** Delivers events with varying delays but in the order in which they were sent, like a TCP connection or a queue. */
final class FifoDelivery {
    private final SimScheduler scheduler;
    private long lastNanos;

    FifoDelivery(SimScheduler scheduler) {
        this.scheduler = scheduler;
    }

    void in(long delayNanos, Runnable task) {
        lastNanos = Math.max(lastNanos, scheduler.now() + delayNanos);
        scheduler.at(lastNanos, task);
    }
}
