package io.ticketing.app.operations.state;

import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.observer.proto.FollowerLag;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The state of a single server, or of one node of a cluster, as seen over its observer connection. This record is
 * immutable.
 *
 * @param endpoint the node's addresses; the observer address identifies the node
 * @param slot the node's index in the cluster, or {@link #NO_SLOT} until some node has reported it
 * @param isDiscovered whether the node was discovered through another node, and not entered by the operator
 * @param link the state of the observer connection
 * @param facts what the node has reported about itself
 */
public record NodeState(Endpoint endpoint, int slot, boolean isDiscovered, Link link, ServerFacts facts) {
    /** Means that a node's index in the cluster is unknown. */
    public static final int NO_SLOT = -1;

    private static final long NANOS_PER_MILLI = 1_000_000L;

    /** A follower may name a leader for this long after that leader has failed. */
    private static final long HEARSAY_NANOS = 5_000 * NANOS_PER_MILLI;

    static NodeState given(Endpoint endpoint) {
        return new NodeState(endpoint, NO_SLOT, false, new Link.Connecting(1), ServerFacts.NONE);
    }

    static NodeState discovered(Endpoint endpoint, int slot) {
        return new NodeState(endpoint, slot, true, new Link.Connecting(1), ServerFacts.NONE);
    }

    /** Returns the state of a node that has just sent these messages, for a program that asks only once. */
    public static NodeState reporting(Endpoint endpoint, Welcome welcome, NodeFigures figures, long nowNanos) {
        ServerFacts facts = ServerFacts.NONE.withWelcome(welcome).withFigures(figures, nowNanos);
        return new NodeState(endpoint, welcome.getSlot(), false, new Link.Live(), facts);
    }

    /** Returns the observer address, which identifies the node. */
    public HostPort id() {
        return endpoint.observer();
    }

    /**
     * Returns a short name such as n2 if the node's index in the cluster is known, and otherwise the client address.
     */
    public String name() {
        return slot == NO_SLOT ? endpoint.client().toString() : nameOf(slot);
    }

    /** Returns the name of the node with this index in the cluster, such as n2. */
    public static String nameOf(int slot) {
        return "n" + slot;
    }

    /** Returns whether the node's data is current. */
    public boolean isLive() {
        return link.isLive();
    }

    /** Returns whether the node has reported that it belongs to a cluster. */
    public boolean isOfCluster() {
        return facts.isWelcomed() && facts.welcome().getMode() == Mode.MODE_CLUSTER;
    }

    /** Returns whether the observer port belongs to a relay in front of the node. */
    public boolean isRelay() {
        return facts.welcome().hasRelay();
    }

    /** Returns whether a relay in front of the node reports that it cannot connect to the node. */
    public boolean isUnreachableForRelay() {
        return isRelay() && isLive() && facts.figures().getRole() == Role.ROLE_STOPPED;
    }

    /** Returns whether the node's data is current and no relay in front of it has failed to connect to it. */
    public boolean isReachable() {
        return isLive() && !isUnreachableForRelay();
    }

    /** Returns whether the node's history can be downloaded now. */
    public boolean offersHistory() {
        return isLive() && facts.welcome().getKeepsHistory();
    }

    /** Returns whether the observer connection was refused, so that the console does not retry. */
    public boolean isRefused() {
        return link instanceof Link.Refused;
    }

    /** Returns the message about the node's version, if it has answered but is too old to be observed. */
    public Optional<Problem> tooOld() {
        // A monitor tries a refused session again, so its link counts as lost.
        Optional<Problem> reason = link instanceof Link.Lost lost
                ? Optional.of(lost.reason())
                : link instanceof Link.Refused refused ? Optional.of(refused.problem()) : Optional.empty();
        return reason.filter(NodeState::saysTooOld);
    }

    /** Returns whether this is the message about a server that is too old to be observed. */
    public static boolean saysTooOld(Problem problem) {
        return problem.code().equals("observer.old");
    }

    /**
     * Returns whether this state was replayed from the history for a time of which the node has kept no data. The node
     * may have been healthy at that time.
     */
    public boolean lacksHistory() {
        return link instanceof Link.Lost lost && lost.isHistoryGap();
    }

    /**
     * Returns whether the console is still connecting: the node has answered but not sent its data yet, or the very
     * first attempt to reach it is in progress.
     */
    public boolean isBeingReached() {
        return link instanceof Link.Connecting connecting
                && (connecting.isWelcomed() || (connecting.attempt() == 1 && !hasStatistics()));
    }

    /**
     * Returns whether the node is running but cannot be observed, because the node or this program lacks the memory for
     * its keys.
     */
    boolean isRefusedForMemory() {
        return link instanceof Link.Refused refused
                && Set.of("observer.memory", "observer.heap")
                        .contains(refused.problem().code());
    }

    /** Returns whether the node is live and reports that it is the leader. */
    public boolean leads() {
        return isLive() && hasStatistics() && facts.figures().getRole() == Role.ROLE_LEADER;
    }

    /** Returns whether the node has sent at least one statistics report. */
    public boolean hasStatistics() {
        return facts.statisticsNanos() != 0;
    }

    /** Returns the term in the node's newest report. */
    public long term() {
        return facts.figures().getTerm();
    }

    /**
     * Returns the leader's index in the cluster according to this node, or -1 if the node knows no leader or has not
     * reported yet.
     */
    public int claimedLeader() {
        return hasStatistics() ? facts.figures().getLeaderSlot() : NO_SLOT;
    }

    /** Returns the local monotonic instant since which this node has known its current leader. */
    public long claimedSinceNanos() {
        return facts.statisticsNanos() - facts.figures().getLeaderClaimMillis() * NANOS_PER_MILLI;
    }

    /** Returns the last instant at which this node's report shows that the leader which it names was serving. */
    public long vouchedNanos() {
        return Math.max(claimedSinceNanos(), facts.statisticsNanos() - (leads() ? deafNanos() : HEARSAY_NANOS));
    }

    /** A leader that wakes from a long pause still claims to lead, although no majority has answered it meanwhile. */
    private long deafNanos() {
        List<FollowerLag> followers = facts.figures().getFollowersList();
        long nanos = followers.stream()
                .mapToLong(follower -> follower.getSinceContactMillis() * NANOS_PER_MILLI)
                .sorted()
                .limit((followers.size() + 1) / 2)
                .max()
                .orElse(0);
        return nanos > HEARSAY_NANOS ? nanos : 0;
    }

    /** Returns whether this leader has lately heard from a node, which may be itself. */
    public boolean hears(NodeState node) {
        return node.slot() == slot
                || facts.figures().getFollowersList().stream()
                        .anyMatch(follower -> follower.getSlot() == node.slot()
                                && follower.getSinceContactMillis() * NANOS_PER_MILLI <= HEARSAY_NANOS);
    }

    NodeState withLink(Link next) {
        return new NodeState(endpoint, slot, isDiscovered, next, facts);
    }

    NodeState withFacts(ServerFacts next) {
        return new NodeState(endpoint, slot, isDiscovered, link, next);
    }

    NodeState withSlot(int next) {
        return new NodeState(endpoint, next, isDiscovered, link, facts);
    }
}
