package io.ticketing.app.operations.analysis.locks;

import io.ticketing.observer.ReportedEvent;
import java.util.concurrent.TimeUnit;

/**
 * Measures the time between two events by the server's clock. Their local instants count from the arrival of their frames,
 * and a frame can wait for seconds behind a backlog of events.
 */
final class ServerTime {
    /** If the two clocks disagree by this much, the server's wall clock has been set. */
    private static final long JUMP_NANOS = TimeUnit.SECONDS.toNanos(30);

    private ServerTime() {}

    static long betweenNanos(ReportedEvent earlier, ReportedEvent later) {
        long local = later.atNanos() - earlier.atNanos();
        long server = TimeUnit.MILLISECONDS.toNanos(later.wallMillis() - earlier.wallMillis());
        return server >= 0 && Math.abs(server - local) < JUMP_NANOS ? server : Math.max(0, local);
    }
}
