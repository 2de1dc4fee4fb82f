package io.ticketing.app.state;

import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.Role;
import io.ticketing.protocol.HostPort;
import java.util.Set;

/**
 * One server, or one node of a cluster, as its own observer session shows it. Immutable.
 *
 * @param endpoint where it is reached; its observer address tells it from the others
 * @param slot its place among the nodes, as it or another one has said; -1 while nobody has
 * @param told whether another node told of it, rather than the operator
 * @param link how its observer link stands
 * @param facts what it said of itself
 */
public record NodeState(Endpoint endpoint, int slot, boolean told, Link link, ServerFacts facts) {
    /** No place is known. */
    public static final int NO_SLOT = -1;

    private static final long NANOS_PER_MILLI = 1_000_000L;

    static NodeState given(Endpoint endpoint) {
        return new NodeState(endpoint, NO_SLOT, false, new Link.Connecting(1), ServerFacts.NONE);
    }

    static NodeState toldOf(Endpoint endpoint, int slot) {
        return new NodeState(endpoint, slot, true, new Link.Connecting(1), ServerFacts.NONE);
    }

    /** What tells it from the others. */
    public HostPort id() {
        return endpoint.observer();
    }

    /** As short as it is clear: by its slot where that is known, such as n2. */
    public String name() {
        return slot == NO_SLOT ? endpoint.client().toString() : nameOf(slot);
    }

    /** The name of the node at this slot. */
    public static String nameOf(int slot) {
        return "n" + slot;
    }

    /** Whether what it shows is of now. */
    public boolean isLive() {
        return link.isLive();
    }

    /** Whether it has said that it is a node of a cluster. */
    public boolean isOfCluster() {
        return facts.isWelcomed() && facts.welcome().getMode() == Mode.MODE_CLUSTER;
    }

    /** Whether its past can be read now. */
    public boolean offersPast() {
        return isLive() && facts.welcome().getKeepsHistory();
    }

    /** Whether its session was ended for good. */
    public boolean isRefused() {
        return link instanceof Link.Refused;
    }

    /** Whether this is a moment in the history of which the node has kept nothing. It may have been well then. */
    public boolean lacksHistory() {
        return link instanceof Link.Lost lost && lost.isHistoryGap();
    }

    /** Whether it has just welcomed the console, or the very first attempt to reach it is still under way. */
    boolean isBeingReached() {
        return link instanceof Link.Connecting connecting
                && (connecting.isWelcomed() || (connecting.attempt() == 1 && !hasFigures()));
    }

    /** It has answered and serves its clients, but it, or this program, has no room to show its keys. */
    boolean isRefusedForMemory() {
        return link instanceof Link.Refused refused
                && Set.of("observer.memory", "observer.heap")
                        .contains(refused.problem().code());
    }

    /** Whether it says, now, that it leads. */
    public boolean leads() {
        return isLive() && hasFigures() && facts.figures().getRole() == Role.ROLE_LEADER;
    }

    /** Whether it has ever told its figures. */
    public boolean hasFigures() {
        return facts.figuresNanos() != 0;
    }

    /** Of its newest figures. */
    public long term() {
        return facts.figures().getTerm();
    }

    /** The slot of the node that leads, as it says; -1 if it knows of none or has not said. */
    public int claimedLeader() {
        return hasFigures() ? facts.figures().getLeaderSlot() : NO_SLOT;
    }

    /** Since when it has known that, by the local monotonic clock. */
    public long claimedSinceNanos() {
        return facts.figuresNanos() - facts.figures().getLeaderClaimMillis() * NANOS_PER_MILLI;
    }

    NodeState withLink(Link next) {
        return new NodeState(endpoint, slot, told, next, facts);
    }

    NodeState withFacts(ServerFacts next) {
        return new NodeState(endpoint, slot, told, link, next);
    }

    NodeState withSlot(int next) {
        return new NodeState(endpoint, next, told, link, facts);
    }
}
