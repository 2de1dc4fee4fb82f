package io.ticketing.app.operations.state;

import io.ticketing.observer.ReportedEvent;
import java.util.concurrent.TimeUnit;

/**
 * The life of one set of queues: a single server's process, or a leader's term.
 *
 * @param serverId identifies the process
 * @param slot the leader's index in the cluster, or {@link NodeState#NO_SLOT}
 * @param term the leader's term, or 0 for a single server
 * @param sinceNanos the start by the local monotonic clock
 * @param sinceWallMillis the start by the server's wall clock
 * @param slackNanos how long before that start a request may be dated and still belong to this tenure. A server reads
 *     the age of its term on one thread and its clock later on another, so a busy one reports too late a start
 */
public record Tenure(String serverId, int slot, long term, long sinceNanos, long sinceWallMillis, long slackNanos) {
    /** A client that asks later than this after the start begins a new wait. */
    static final long RETURN_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Local instants count from the arrival of a message, and the delays of two messages may differ by this much. */
    private static final long DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The start and the events are dated by separate readings of the server's clocks. */
    private static final long READING_ERROR_MILLIS = 50;

    static Tenure ofLeader(NodeState leader) {
        return of(leader.facts(), leader.slot(), leader.term(), leader.claimedSinceNanos());
    }

    static Tenure ofSingleServer(ServerFacts facts) {
        return of(facts, NodeState.NO_SLOT, 0, facts.startNanos());
    }

    private static Tenure of(ServerFacts facts, int slot, long term, long sinceNanos) {
        long wallMillis = facts.figures().getClock().getWallMillis();
        return new Tenure(facts.welcome().getServerId(), slot, term, facts.statisticsNanos(), wallMillis, DELAY_NANOS)
                .beginningAt(sinceNanos);
    }

    private Tenure beginningAt(long nanos) {
        return new Tenure(
                serverId,
                slot,
                term,
                nanos,
                sinceWallMillis + TimeUnit.NANOSECONDS.toMillis(nanos - sinceNanos),
                slackNanos);
    }

    /**
     * Corrects the start of a leader that was elected again at once, and still reports that of its earlier term. Also
     * limits the slack to half the time since this node can last have led, so that it does not reach into that term.
     */
    Tenure after(Tenure earlier, long earlierUntilNanos) {
        boolean isReelected = serverId.equals(earlier.serverId);
        Tenure dated =
                isReelected && sinceNanos + DELAY_NANOS < earlierUntilNanos ? beginningAt(earlierUntilNanos) : this;
        long pauseNanos = dated.sinceNanos - (isReelected ? earlierUntilNanos : earlier.sinceNanos);
        return new Tenure(
                serverId,
                slot,
                term,
                dated.sinceNanos,
                dated.sinceWallMillis,
                Math.clamp(pauseNanos / 2, 0, DELAY_NANOS));
    }

    boolean isSameAs(Tenure other) {
        return isSameTermAs(other) && serverId.equals(other.serverId);
    }

    /** A relay that restarts begins a tenure, although the cluster keeps its leader. */
    public boolean isSameTermAs(Tenure other) {
        return slot == other.slot && term == other.term;
    }

    /**
     * Returns whether an event of this server belongs to an earlier term. After a handover, clients ask again within
     * milliseconds. So the server's wall clock decides, unless it has evidently been set in between.
     */
    public boolean beganAfter(ReportedEvent event) {
        long byLocalClock = event.atNanos() - sinceNanos;
        long byServerClock = TimeUnit.MILLISECONDS.toNanos(event.wallMillis() - sinceWallMillis);
        return Math.abs(byServerClock - byLocalClock) < 2 * DELAY_NANOS
                ? beganAfter(sinceWallMillis - TimeUnit.NANOSECONDS.toMillis(slackNanos), event)
                : byLocalClock < -slackNanos;
    }

    /** Decides the same for a start of which only the wall time is kept, as in an {@link Outage}. */
    public static boolean beganAfter(long sinceWallMillis, ReportedEvent event) {
        return event.wallMillis() + READING_ERROR_MILLIS < sinceWallMillis;
    }

    boolean mayHaveBegunAt(long nanos) {
        return nanos >= sinceNanos - DELAY_NANOS;
    }

    /** Returns whether a request that was queued at this instant may continue a wait of an earlier tenure. */
    boolean allowsReturnAt(long nanos) {
        return nanos <= sinceNanos + RETURN_NANOS;
    }
}
