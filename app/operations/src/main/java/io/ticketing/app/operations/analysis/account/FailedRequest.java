package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.observer.ReportedEvent;
import java.util.concurrent.TimeUnit;

/** When a request failed, and how long it had waited. Times are from the local monotonic clock. */
record FailedRequest(long atNanos, long waitedNanos) {
    static FailedRequest of(ReportedEvent answer) {
        return new FailedRequest(answer.atNanos(), TimeUnit.MILLISECONDS.toNanos(answer.waitedMillis()));
    }

    /** A queue takes a moment to move on, so a request that has waited out a trouble may fail just after its end. */
    boolean belongsBefore(long endNanos) {
        return atNanos - Math.min(waitedNanos / 2, Ledger.SLOT_NANOS) <= endNanos;
    }
}
