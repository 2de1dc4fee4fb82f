package io.ticketing.server.raft;

import java.util.concurrent.TimeUnit;

/**
 * Holds back pre-votes while the latest election that this node knows of may still succeed, because a later term would end
 * it. Followers can therefore keep short timers, which Ratis could not shorten once they run. This class is thread-safe.
 */
final class RunningElection {
    private final ElectionTimeouts timeouts;
    private long term = NodeReport.NO_TERM;
    private long endedTerm = NodeReport.NO_TERM;
    private long sinceNanos;
    private boolean isOwn;

    RunningElection(ElectionTimeouts timeouts) {
        this.timeouts = timeouts;
    }

    /** Notes this node's vote, for itself or another node. */
    synchronized void voted(long votedTerm, boolean isForItself, long nowNanos) {
        timeouts.voted(votedTerm);
        if (votedTerm >= term) {
            waitFor(votedTerm, isForItself, nowNanos);
        }
    }

    /** Notes that another node is in a later term. A candidate needs two flushes before it can ask for votes. */
    synchronized void learnedOf(long laterTerm, long nowNanos) {
        if (laterTerm > term) {
            waitFor(laterTerm, false, nowNanos);
        }
    }

    private void waitFor(long electionTerm, boolean isForItself, long nowNanos) {
        term = electionTerm;
        isOwn = isForItself;
        sinceNanos = nowNanos;
    }

    /** Notes that the election of this term is over, as it is when the term has a leader. */
    synchronized void ended(long electionTerm) {
        endedTerm = Math.max(endedTerm, electionTerm);
    }

    /** Returns whether this node may ask for pre-votes. That it wants to shows that an election of its own is over. */
    synchronized boolean mayAsk(long nowNanos) {
        if (isOwn) {
            ended(term);
        }
        return !isRunning(nowNanos);
    }

    /** Returns whether this node may grant another's pre-vote. An election of its own is over if it is no candidate. */
    synchronized boolean mayGrant(boolean isCandidate, long nowNanos) {
        return (isOwn && !isCandidate) || !isRunning(nowNanos);
    }

    private boolean isRunning(long nowNanos) {
        return term > endedTerm
                && TimeUnit.NANOSECONDS.toMillis(nowNanos - sinceNanos)
                        < timeouts.ofCandidate(term).minMillis();
    }
}
