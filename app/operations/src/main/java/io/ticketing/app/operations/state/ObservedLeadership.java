package io.ticketing.app.operations.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The leadership of a cluster, as the console has observed it. This record is immutable. Instants use the local
 * monotonic clock.
 *
 * @param tenure the most recent leader's term, or empty if no leader has been seen
 * @param seenNanos when that leader is last known to have led, by its own word or that of a follower
 * @param leaderlessSinceNanos the last sign of a leader or, if the cluster was not observed after that, when the console
 *     noticed that there is none; meaningless while there is a leader
 * @param hasLeader whether there is a leader now
 * @param changes a bounded list of leader changes, newest first
 */
public record ObservedLeadership(
        Optional<Tenure> tenure,
        long seenNanos,
        long leaderlessSinceNanos,
        boolean hasLeader,
        List<LeaderChange> changes) {
    /** The maximum number of leader changes that are kept. */
    public static final int MAX_CHANGES = 200;

    /** An observer notices within this time that a leader has fallen silent. */
    private static final long NOTICE_NANOS = TimeUnit.SECONDS.toNanos(5);

    static final ObservedLeadership NONE = new ObservedLeadership(Optional.empty(), 0, 0, false, List.of());

    /** Returns the most recent leader's index in the cluster, or {@link NodeState#NO_SLOT}. */
    public int slot() {
        return tenure.map(Tenure::slot).orElse(NodeState.NO_SLOT);
    }

    public long term() {
        return tenure.map(Tenure::term).orElse(0L);
    }

    /**
     * Returns the live node with the highest term among those that claim to lead. Several nodes can claim it, because a
     * leader that was cut off may not notice for a while.
     */
    public static Optional<NodeState> leaderOf(List<NodeState> nodes) {
        return nodes.stream().filter(NodeState::leads).max(Comparator.comparingLong(NodeState::term));
    }

    /** Returns the leadership according to the nodes' latest reports. */
    ObservedLeadership after(List<NodeState> nodes, long nowNanos) {
        long lastNanos = lastSignNanos(nodes);
        return leaderOf(nodes).map(leader -> ledBy(leader, lastNanos)).orElseGet(() -> without(lastNanos, nowNanos));
    }

    /** The word of a follower counts until a node is in a later term, or the leader itself says that it does not lead. */
    private long lastSignNanos(List<NodeState> nodes) {
        List<NodeState> live = nodes.stream().filter(NodeState::isLive).toList();
        if (tenure.isEmpty()
                || live.stream().anyMatch(node -> node.term() > term() || (node.slot() == slot() && !node.leads()))) {
            return seenNanos;
        }
        return live.stream()
                .filter(node -> !node.leads() && node.claimedLeader() == slot() && node.term() == term())
                .mapToLong(NodeState::vouchedNanos)
                .reduce(seenNanos, Math::max);
    }

    /**
     * Adds the leader changes from the history. For a change that is in both lists, the history's version wins, because
     * it knows the predecessor of the first leader that was seen live.
     */
    ObservedLeadership withEarlier(List<LeaderChange> earlier) {
        Stream<LeaderChange> later =
                changes.stream().filter(change -> earlier.stream().noneMatch(change::isSameAs));
        return new ObservedLeadership(
                tenure,
                seenNanos,
                leaderlessSinceNanos,
                hasLeader,
                Stream.concat(later, earlier.stream()).limit(MAX_CHANGES).toList());
    }

    private ObservedLeadership without(long lastNanos, long nowNanos) {
        boolean noticedNow = hasLeader || leaderlessSinceNanos == 0;
        long sinceNanos = noticedNow ? nowNanos : leaderlessSinceNanos;
        boolean wasWatched = tenure.isPresent() && sinceNanos - lastNanos <= NOTICE_NANOS;
        return new ObservedLeadership(tenure, lastNanos, wasWatched ? lastNanos : sinceNanos, false, changes);
    }

    private ObservedLeadership ledBy(NodeState leader, long lastNanos) {
        Tenure reported = Tenure.ofLeader(leader);
        Tenure next = tenure.map(known -> known.isSameAs(reported) ? known : reported.after(known, seenNanos))
                .orElse(reported);
        boolean same = tenure.filter(next::isSameTermAs).isPresent();
        // A leader's report does not take back what its followers have shown for a later time.
        long ledNanos = same && leader.facts().statisticsNanos() < lastNanos
                ? lastNanos
                : Math.max(next.sinceNanos(), leader.vouchedNanos());
        return new ObservedLeadership(Optional.of(next), ledNanos, 0, true, same ? changes : withChange(next));
    }

    private List<LeaderChange> withChange(Tenure begun) {
        LeaderChange change = new LeaderChange(
                begun.sinceNanos(),
                begun.sinceWallMillis(),
                slot(),
                begun.slot(),
                begun.term(),
                tenure.isEmpty() ? 0 : Math.max(0, begun.sinceNanos() - seenNanos));
        List<LeaderChange> next = new ArrayList<>();
        next.add(change);
        changes.stream().limit(MAX_CHANGES - 1).forEach(next::add);
        return List.copyOf(next);
    }
}
