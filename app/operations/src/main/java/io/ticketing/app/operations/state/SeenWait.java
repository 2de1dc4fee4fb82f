package io.ticketing.app.operations.state;

import io.ticketing.observer.ReportedEvent;
import java.util.concurrent.TimeUnit;

/**
 * A wait as the events show it. Instants use the local monotonic clock.
 *
 * @param serverId the process that queued the client's newest request
 * @param queued the event that queued that request
 * @param sinceNanos when the client's first request was queued
 */
record SeenWait(String serverId, ReportedEvent queued, long sinceNanos) {
    QueuedRequest request() {
        return QueuedRequest.of(queued);
    }

    long queuedNanos() {
        return queued.atNanos();
    }

    long deadlineNanos() {
        return queued.atNanos() + TimeUnit.SECONDS.toNanos(queued.waitSeconds());
    }

    boolean isResumed() {
        return sinceNanos < queued.atNanos();
    }

    boolean isOf(Tenure tenure) {
        return serverId.equals(tenure.serverId()) && !tenure.beganAfter(queued);
    }

    SeenWait continuing(SeenWait earlier) {
        return new SeenWait(serverId, queued, Math.min(sinceNanos, earlier.sinceNanos));
    }
}
