package io.ticketing.server.raft;

import io.ticketing.server.raft.RaftStatus.Follower;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Who is to lead next. Pure. */
final class Successor {
    /** Where all disks are slow alike, leadership stays. */
    private static final int FASTER_BY = 4;

    private Successor() {}

    /** Of a leader that stops: the follower that is furthest, of those that answered within {@code recentMillis}. */
    static Optional<Integer> of(RaftStatus leader, Survey others, long recentMillis) {
        return furthest(leader, recentMillis, slot -> others.node(slot)
                        .map(node -> node.report().votes())
                        .orElse(true))
                .or(() -> furthest(leader, recentMillis, _ -> true));
    }

    /** Of a leader whose disk is slow: the same, of those whose disk is clearly faster. */
    static Optional<Integer> ofSlow(RaftStatus leader, DiskState disk, Survey others, long recentMillis) {
        return furthest(
                leader,
                recentMillis,
                slot -> disk.isSlow()
                        && others.node(slot)
                                .map(SurveyedNode::report)
                                .filter(report -> report.votes() && report.flushNanos() < disk.flushNanos() / FASTER_BY)
                                .isPresent());
    }

    /**
     * Whether a follower that has found its leader's process ended is the one to stand for election: a majority have found the same,
     * and none of them has a longer log, or the same one and a lower slot.
     */
    static boolean isNextAfterEnd(int slot, long term, long lastIndex, int members, Survey others) {
        List<SurveyedNode> agreeing = others.nodes().stream()
                .filter(node -> node.term() == term && node.report().leaderHasEnded())
                .toList();
        return others.highestTerm() <= term
                && 1 + agreeing.size() >= Peers.majorityOf(members)
                && agreeing.stream()
                        .allMatch(node ->
                                node.lastIndex() < lastIndex || (node.lastIndex() == lastIndex && node.slot() > slot));
    }

    private static Optional<Integer> furthest(RaftStatus leader, long recentMillis, Predicate<Integer> isFit) {
        return leader.followers().stream()
                .filter(follower -> follower.sinceContactMillis() <= recentMillis && isFit.test(follower.slot()))
                .max(Comparator.comparingLong(Follower::matchIndex))
                .map(Follower::slot);
    }
}
