package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.OptionalLong;

/**
 * A hold with what was charged to it for the harm of one key or pattern. Times are from the local monotonic clock.
 *
 * @param untilNanos when it ended, or the present instant if it is running
 * @param heldNanos how long it has lasted, without outages
 * @param disconnectedNanos when its client disconnected, if it did so during the hold
 * @param chargeNanos the waiting that it caused, directly or through a chain, plus one second for each failure
 */
public record HoldRecord(
        Key key,
        PatternAccount pattern,
        Client client,
        long grantedNanos,
        long untilNanos,
        long heldNanos,
        long leaseNanos,
        LockSpan.SpanOutcome outcome,
        OptionalLong disconnectedNanos,
        boolean isByHand,
        long chargeNanos) {

    static HoldRecord released(Key key, PatternAccount pattern, EndedSpan hold) {
        return new HoldRecord(
                key,
                pattern,
                hold.client(),
                hold.span().fromNanos(),
                hold.span().toNanos(),
                hold.lastedNanos(),
                hold.leaseNanos(),
                LockSpan.SpanOutcome.RELEASED,
                OptionalLong.empty(),
                hold.isByHand(),
                0);
    }

    @Override
    public Client client() {
        return client.current();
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
