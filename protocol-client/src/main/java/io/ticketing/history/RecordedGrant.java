package io.ticketing.history;

import io.ticketing.protocol.KeySet;
import java.util.List;

/**
 * A grant in a client history, with every release that may have ended it.
 *
 * @param acquire the operation that was granted
 * @param released the grant's confirmed releases
 * @param doubtful the grant's releases whose outcome is unknown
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

    /** Returns a lower bound for the instant at which the grant ended. */
    long endsNotBefore(long slackNanos) {
        return Math.min(
                saturatingAdd(acquire.callNanos(), leaseNanos() - slackNanos),
                Math.min(firstCall(released), firstCall(doubtful)));
    }

    /**
     * Returns the earliest instant at which a release with an unknown outcome may have ended the grant, or
     * {@link Operation#OPEN} if there is no such release.
     */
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
