package io.ticketing.app.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Who was seen to lead, and since when nobody is. Immutable. Instants are of the local monotonic clock.
 *
 * @param slot of the last leader that was seen, or {@link NodeState#NO_SLOT}
 * @param term in which it led
 * @param seenNanos when it last said so
 * @param withoutSinceNanos when it was found to lead no more, or at first when nobody was known to; meaningless while there
 *     is a leader
 * @param hasLeader whether there is one now
 * @param changes newest first, a bounded number
 */
public record ObservedLeadership(
        int slot, long term, long seenNanos, long withoutSinceNanos, boolean hasLeader, List<LeaderChange> changes) {
    /** So many changes are kept. */
    public static final int KEPT = 200;

    static final ObservedLeadership NONE = new ObservedLeadership(NodeState.NO_SLOT, 0, 0, 0, false, List.of());

    /**
     * Of these nodes the one that leads: it says so, is live, and no other says so in a higher term. A leader that was cut
     * off may go on saying it for a while.
     */
    public static Optional<NodeState> leaderOf(List<NodeState> nodes) {
        return nodes.stream().filter(NodeState::leads).max(Comparator.comparingLong(NodeState::term));
    }

    /** After a step, by what these nodes say now. */
    ObservedLeadership after(List<NodeState> nodes, long nowNanos) {
        Optional<NodeState> leader = leaderOf(nodes);
        return leader.isPresent() ? ledBy(leader.get()) : without(nowNanos);
    }

    /** With the changes of a past, which knows better who led before the first leader that was seen live. */
    ObservedLeadership withEarlier(List<LeaderChange> earlier) {
        Stream<LeaderChange> later =
                changes.stream().filter(change -> earlier.stream().noneMatch(change::isSameAs));
        return new ObservedLeadership(
                slot,
                term,
                seenNanos,
                withoutSinceNanos,
                hasLeader,
                Stream.concat(later, earlier.stream()).limit(KEPT).toList());
    }

    private ObservedLeadership without(long nowNanos) {
        boolean noticedNow = hasLeader || withoutSinceNanos == 0;
        return noticedNow ? new ObservedLeadership(slot, term, seenNanos, nowNanos, false, changes) : this;
    }

    private ObservedLeadership ledBy(NodeState leader) {
        boolean same = leader.slot() == slot && leader.term() == term;
        return new ObservedLeadership(
                leader.slot(),
                leader.term(),
                leader.facts().figuresNanos(),
                0,
                true,
                same ? changes : withChange(leader));
    }

    private List<LeaderChange> withChange(NodeState leader) {
        long claimMillis = leader.facts().figures().getLeaderClaimMillis();
        long beganNanos = leader.claimedSinceNanos();
        LeaderChange change = new LeaderChange(
                beganNanos,
                leader.facts().figures().getClock().getWallMillis() - claimMillis,
                slot,
                leader.slot(),
                leader.term(),
                slot == NodeState.NO_SLOT ? 0 : Math.max(0, beganNanos - seenNanos));
        List<LeaderChange> next = new ArrayList<>();
        next.add(change);
        changes.stream().limit(KEPT - 1).forEach(next::add);
        return List.copyOf(next);
    }
}
