package io.ticketing.history;

import io.ticketing.protocol.KeySet;
import java.util.List;

/**
 * A grant of a history, and every release that may have ended it.
 *
 * @param acquire the operation that was granted
 * @param released its acknowledged releases
 * @param doubtful its releases of unknown outcome
 */
record RecordedGrant(Operation acquire, List<Operation> released, List<Operation> doubtful) {
    long token() {
        return ((Outcome.Granted) acquire.outcome()).fencingToken();
    }

    KeySet keys() {
        return acquire.request().keys();
    }

    long leaseNanos() {
        return ((Request.Acquire) acquire.request()).leaseNanos();
    }

    /** Nobody can have taken the keys away before this instant: it may be early, never late. */
    long endsNotBefore(long slackNanos) {
        return Math.min(
                saturatingAdd(acquire.callNanos(), leaseNanos() - slackNanos),
                Math.min(firstCall(released), firstCall(doubtful)));
    }

    /** When a release of unknown outcome may first have ended it, {@link Operation#OPEN} for never. */
    long doubtfulFrom() {
        return firstCall(doubtful);
    }

    private static long firstCall(List<Operation> operations) {
        return operations.stream().mapToLong(Operation::callNanos).min().orElse(Operation.OPEN);
    }

    static long saturatingAdd(long instantNanos, long durationNanos) {
        long sum = instantNanos + durationNanos;
        return durationNanos > 0 && sum < instantNanos ? Operation.OPEN : sum;
    }
}
