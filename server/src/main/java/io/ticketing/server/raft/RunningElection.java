package io.ticketing.server.raft;

import java.util.concurrent.TimeUnit;

/**
 * Holds back pre-votes while the election in which this node has voted may still succeed, because a later term would end
 * it. Followers can therefore keep short timers, which Ratis could not shorten once they run. This class is thread-safe.
 */
final class RunningElection {
    private final ElectionTimeouts timeouts;
    private long term = NodeReport.NO_TERM;
    private long votedNanos;
    private boolean isOwn;

    RunningElection(ElectionTimeouts timeouts) {
        this.timeouts = timeouts;
    }

    /** Notes this node's vote, for itself or another node. */
    synchronized void voted(long votedTerm, boolean isForItself, long nowNanos) {
        timeouts.voted(votedTerm);
        term = votedTerm;
        isOwn = isForItself;
        votedNanos = nowNanos;
    }

    /** Notes that this term has a leader. */
    synchronized void won(long ledTerm) {
        if (ledTerm >= term) {
            term = NodeReport.NO_TERM;
        }
    }

    /** Returns whether this node may ask for pre-votes. That it wants to shows that an election of its own is over. */
    synchronized boolean mayAsk(long nowNanos) {
        if (isOwn) {
            term = NodeReport.NO_TERM;
        }
        return !isRunning(nowNanos);
    }

    /** Returns whether this node may grant another's pre-vote. An election of its own is over if it is no candidate. */
    synchronized boolean mayGrant(boolean isCandidate, long nowNanos) {
        return (isOwn && !isCandidate) || !isRunning(nowNanos);
    }

    private boolean isRunning(long nowNanos) {
        return term != NodeReport.NO_TERM
                && TimeUnit.NANOSECONDS.toMillis(nowNanos - votedNanos)
                        < timeouts.ofCandidate(term).minMillis();
    }
}
