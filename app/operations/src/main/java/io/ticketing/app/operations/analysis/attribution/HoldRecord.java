package io.ticketing.app.operations.analysis.attribution;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.OptionalLong;

/**
 * A hold with what was charged to it. Times are from the local monotonic clock.
 *
 * @param heldNanos how long it lasted, or has lasted so far
 * @param disconnectedNanos when its client disconnected, if it did so during the hold
 * @param chargeNanos the waiting that it caused, directly or through a chain, plus one second for each failure
 */
public record HoldRecord(
        Key key,
        Client client,
        long grantedNanos,
        long heldNanos,
        long leaseNanos,
        LockSpan.SpanOutcome outcome,
        OptionalLong disconnectedNanos,
        long chargeNanos) {
    @Override
    public Client client() {
        return client.current();
    }

    public long untilNanos() {
        return grantedNanos + heldNanos;
    }

    public boolean isReleased() {
        return outcome == LockSpan.SpanOutcome.RELEASED;
    }

    public boolean isRunning() {
        return outcome == LockSpan.SpanOutcome.LASTS;
    }

    public boolean wasDisconnected() {
        return disconnectedNanos.isPresent();
    }

    /** Returns the median duration of these holds, or 0 if there are none. */
    public static long medianNanos(List<HoldRecord> holds) {
        return holds.stream()
                .mapToLong(HoldRecord::heldNanos)
                .sorted()
                .skip(holds.size() / 2)
                .findFirst()
                .orElse(0);
    }
}
