package io.ticketing.server.raft;

import io.ticketing.server.config.ClusterTiming;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Decides how long a node waits for its leader, for votes and for its followers. These are the configured timeouts,
 * unless the cluster is measured to be slow or elections fail. No safety rule depends on them. See
 * {@code docs/adr/0043-election-timeouts-adapt.md}. This class is thread-safe.
 */
final class ElectionTimeouts {
    /** The lower end of a range grows to this at most, unless it is configured to be higher. */
    static final int CEILING_MILLIS = 15_000;

    /** Failed elections raise a follower's lower end to this at most, because Ratis cannot shorten a timer that runs. */
    private static final int FOLLOWER_CEILING_MILLIS = 1_200;

    /** A candidate waits for up to three flushes in a row. The fourth is a margin. */
    private static final int FLUSHES_PER_VOTE = 4;

    /** A disk that takes longer is hung. To wait for it would only delay the election after its return. */
    private static final long HUNG_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int MAX_DOUBLINGS = 16;

    private final Range configured;
    private long silenceNanos;
    private long voteNanos;
    private long appendNanos;
    private long writeNanos;
    private long commitIndex = Long.MIN_VALUE;
    private long lastVotedTerm = NodeReport.NO_TERM;
    private int votesSinceCommit;

    /** A range from which each timeout is drawn. */
    record Range(int minMillis, int maxMillis) {}

    ElectionTimeouts(ClusterTiming timing) {
        this.configured = new Range(timing.electionTimeoutMinMillis(), timing.electionTimeoutMaxMillis());
    }

    Range configured() {
        return configured;
    }

    /** Notes that this node has voted in this term, for itself or another node. */
    synchronized void voted(long term) {
        if (term > lastVotedTerm) {
            lastVotedTerm = term;
            votesSinceCommit++;
        }
    }

    /** Notes the node's commit index. An election has succeeded only when its leader has committed an entry. */
    synchronized void committed(long index) {
        if (index != commitIndex) {
            commitIndex = index;
            votesSinceCommit = 0;
        }
    }

    /** Notes for how long this node's leaders fall silent. See {@link LeaderSilences#expectedNanos}. */
    synchronized void expectSilence(long nanos) {
        silenceNanos = withMargin(nanos);
    }

    /** Notes for how long this leader's majority has been writing. See {@link PendingWriteMeter}. */
    synchronized void awaitWrite(long nanos) {
        writeNanos = withMargin(nanos);
    }

    /**
     * Notes how slow the disks and the network are now.
     *
     * @param flushNanos the flush latency of this node's disk
     * @param needed how many other nodes make a majority with this one
     * @param lastLeader the slot of the last known leader. It counts only if it is needed, because it may be gone
     */
    synchronized void measured(long flushNanos, ClusterStatus others, int needed, int lastLeader) {
        List<PeerStatus> majority = others.nodes().stream()
                .filter(node -> node.report().isVoter())
                .sorted(Comparator.comparing((PeerStatus node) -> node.slot() == lastLeader)
                        .thenComparingLong(node -> answerNanos(node, FLUSHES_PER_VOTE)))
                .limit(needed)
                .toList();
        voteNanos = answerNanos(flushNanos, majority, FLUSHES_PER_VOTE);
        appendNanos = answerNanos(flushNanos, majority, 1);
    }

    /** This node's own disk counts too, because it often shares the storage, and its figure is newer. */
    private static long answerNanos(long ownFlushNanos, List<PeerStatus> majority, int flushes) {
        return majority.stream()
                .mapToLong(node -> answerNanos(node, flushes))
                .reduce(flushes * unlessHung(ownFlushNanos), Math::max);
    }

    private static long answerNanos(PeerStatus node, int flushes) {
        long silenceNanos = Math.clamp(node.report().silenceNanos(), 0, LeaderSilences.LONGEST_NANOS);
        return Math.max(
                withMargin(silenceNanos),
                flushes * unlessHung(node.report().flushNanos()) + withMargin(node.answerNanos()));
    }

    private static long unlessHung(long flushNanos) {
        return flushNanos < 0 || flushNanos > HUNG_NANOS ? 0 : flushNanos;
    }

    private static long withMargin(long nanos) {
        return nanos + nanos / 2;
    }

    /** Returns how long a follower waits for a leader. Flushes do not count, because its timer rests while it writes. */
    synchronized Range ofFollower(long term) {
        return stretched(silenceNanos, term, FOLLOWER_CEILING_MILLIS);
    }

    /** Returns how long a candidate waits for votes. */
    synchronized Range ofCandidate(long term) {
        return stretched(Math.max(silenceNanos, voteNanos), term, CEILING_MILLIS);
    }

    /** Returns how long a leader waits for its majority. Its minimum stays, because that sets the rate of its heartbeats. */
    synchronized Range ofLeader(long term) {
        long max = stretched(Math.max(silenceNanos, appendNanos), term, CEILING_MILLIS)
                .maxMillis();
        long writing = Math.min(max + TimeUnit.NANOSECONDS.toMillis(writeNanos), 2L * CEILING_MILLIS);
        return new Range(configured.minMillis(), (int) Math.max(max, writing));
    }

    private Range stretched(long neededNanos, long term, int doubledMillisAtMost) {
        int failed = term == lastVotedTerm ? Math.max(0, votesSinceCommit - 1) : votesSinceCommit;
        long base = Math.max(configured.minMillis(), TimeUnit.NANOSECONDS.toMillis(neededNanos));
        long doubled = Math.min(base << Math.min(failed, MAX_DOUBLINGS), doubledMillisAtMost);
        int min = (int) Math.min(Math.max(base, doubled), CEILING_MILLIS);
        return min <= configured.minMillis() ? configured : new Range(min, Math.max(configured.maxMillis(), 2 * min));
    }
}
