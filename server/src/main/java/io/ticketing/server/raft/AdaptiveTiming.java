package io.ticketing.server.raft;

import io.ticketing.server.raft.ElectionTimeouts.Range;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.util.TimeDuration;

/** Gives Ratis the {@link ElectionTimeouts} that fit the node's role, each time that it asks. This class is thread-safe. */
final class AdaptiveTiming implements DivisionProperties {
    private final DivisionProperties fixed;
    private final DivisionInfo node;
    private final ElectionTimeouts timeouts;

    /** Ratis reads the two ends of a range one after the other, and its timer would die if the second were lower. */
    private static final ThreadLocal<Integer> MIN_JUST_READ = ThreadLocal.withInitial(() -> 0);

    AdaptiveTiming(DivisionProperties fixed, DivisionInfo node, ElectionTimeouts timeouts) {
        this.fixed = fixed;
        this.node = node;
        this.timeouts = timeouts;
    }

    private Range range() {
        long term = node.getCurrentTerm();
        return switch (node.getCurrentRole()) {
            case LEADER -> timeouts.ofLeader(term);
            case CANDIDATE -> timeouts.ofCandidate(term);
            default -> timeouts.ofFollower(term);
        };
    }

    @Override
    public int minRpcTimeoutMs() {
        int min = range().minMillis();
        MIN_JUST_READ.set(min);
        return min;
    }

    @Override
    public int maxRpcTimeoutMs() {
        int min = MIN_JUST_READ.get();
        MIN_JUST_READ.set(0);
        return Math.max(min, range().maxMillis());
    }

    @Override
    public TimeDuration minRpcTimeout() {
        return TimeDuration.valueOf(range().minMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public TimeDuration maxRpcTimeout() {
        return TimeDuration.valueOf(range().maxMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public TimeDuration rpcSleepTime() {
        return fixed.rpcSleepTime();
    }

    @Override
    public TimeDuration rpcSlownessTimeout() {
        return fixed.rpcSlownessTimeout();
    }
}
