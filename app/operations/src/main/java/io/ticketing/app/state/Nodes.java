package io.ticketing.app.state;

import io.ticketing.protocol.HostPort;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The server, or the nodes of the cluster, that are looked at. Immutable.
 *
 * @param all by slot; those whose slot is not known last
 * @param source the node whose keys and events are shown: the server, or the last leader that was seen
 * @param isRead whether its keys have been read since it became the source or was lost
 * @param reading rises whenever its keys are to be read anew
 * @param leadership who leads
 * @param divergences which nodes were found to differ
 */
public record Nodes(
        List<NodeState> all,
        Optional<HostPort> source,
        boolean isRead,
        int reading,
        ObservedLeadership leadership,
        Divergences divergences) {
    /** None. */
    public static final Nodes NONE =
            new Nodes(List.of(), Optional.empty(), false, 0, ObservedLeadership.NONE, Divergences.NONE);

    /** Those that the operator named. A single one is taken for a single server until it says otherwise. */
    public static Nodes of(Target target) {
        List<NodeState> all = target.endpoints().stream().map(NodeState::given).toList();
        Optional<HostPort> source = all.size() == 1 ? Optional.of(all.getFirst().id()) : Optional.empty();
        return new Nodes(all, source, false, 0, ObservedLeadership.NONE, Divergences.NONE);
    }

    /** Whether these are nodes of a cluster, rather than a single server, as far as is known. */
    public boolean isCluster() {
        return all.size() > 1 || all.stream().anyMatch(NodeState::isOfCluster);
    }

    /** The name of the node that keys and events come from; empty while there is none. */
    public String sourceName() {
        return source().flatMap(this::node).map(NodeState::name).orElse("");
    }

    /** The node that is reached at this observer address. */
    public Optional<NodeState> node(HostPort id) {
        return all.stream().filter(node -> node.id().equals(id)).findFirst();
    }

    /** The node that leads now. */
    public Optional<NodeState> leader() {
        return ObservedLeadership.leaderOf(all);
    }

    /** What the source said of itself. */
    public ServerFacts facts() {
        return source.flatMap(this::node).map(NodeState::facts).orElse(ServerFacts.NONE);
    }

    /** How the keys and events that are shown stand. */
    public Link link() {
        if (all.isEmpty()) {
            return new Link.None();
        }
        return isCluster() ? linkToLeader() : all.getFirst().link();
    }

    private Link linkToLeader() {
        Optional<NodeState> leader = leader();
        if (leader.isPresent()) {
            return isRead ? new Link.Live() : new Link.Reading(leader.get().name());
        }
        boolean anyLive = all.stream().anyMatch(NodeState::isLive);
        if (!anyLive) {
            return linkToNobody();
        }
        String claimed = claimedLeader();
        return all.stream()
                .filter(node -> node.name().equals(claimed) && node.isRefusedForMemory())
                .map(NodeState::link)
                .findFirst()
                .orElseGet(() -> new Link.NoLeader(leadership.withoutSinceNanos(), claimed));
    }

    /** Why no leader is seen; present exactly while {@link #link} is {@link Link.NoLeader}. */
    public Optional<MissingLeader> missingLeader() {
        if (!(link() instanceof Link.NoLeader none)) {
            return Optional.empty();
        }
        return Optional.of(none.claimed().isEmpty() ? withoutClaim() : withClaim(none.claimed()));
    }

    private MissingLeader withClaim(String claimed) {
        String witness = witness().map(NodeState::name).orElse("");
        Optional<NodeState> leader =
                all.stream().filter(node -> node.name().equals(claimed)).findFirst();
        if (leader.filter(NodeState::isBeingReached).isPresent()) {
            return new MissingLeader.Undecided();
        }
        return leader.filter(NodeState::lacksHistory).isPresent()
                ? new MissingLeader.Unrecorded(witness, claimed)
                : new MissingLeader.Unreachable(witness, claimed);
    }

    /** A node that refuses the console runs, and one that has kept no history may have run. */
    private MissingLeader withoutClaim() {
        if (all.stream().anyMatch(node -> node.isBeingReached() && !node.hasFigures())) {
            return new MissingLeader.Undecided();
        }
        int members =
                witness().map(node -> node.facts().welcome().getNodesCount()).orElse(0);
        int answering = (int) all.stream()
                .filter(node -> node.isLive() || node.link().isReading() || node.isRefused() || node.lacksHistory())
                .count();
        return 2 * answering <= members
                ? new MissingLeader.NoMajority(answering, members)
                : new MissingLeader.NoneElected();
    }

    /** Of the live nodes, the one with the newest knowledge of who leads. */
    private Optional<NodeState> witness() {
        return all.stream()
                .filter(NodeState::isLive)
                .max(Comparator.comparingLong(NodeState::term).thenComparing(node -> node.claimedLeader() >= 0));
    }

    /** The leader that the live node of the highest term names, if that is none of the live ones itself. */
    private String claimedLeader() {
        return witness()
                .map(NodeState::claimedLeader)
                .filter(slot -> slot >= 0 && all.stream().noneMatch(node -> node.slot() == slot && node.isLive()))
                .map(NodeState::nameOf)
                .orElse("");
    }

    /** No node is live: what gives most hope. */
    private Link linkToNobody() {
        return first(Link.Silent.class)
                .or(() -> first(Link.Connecting.class))
                .or(() -> first(Link.Lost.class))
                .orElseGet(() -> all.getFirst().link());
    }

    private Optional<Link> first(Class<? extends Link> kind) {
        return all.stream().map(NodeState::link).filter(kind::isInstance).findFirst();
    }

    Nodes withAll(List<NodeState> next) {
        return new Nodes(next, source, isRead, reading, leadership, divergences);
    }

    Nodes with(NodeState next) {
        return withAll(NodeDiscovery.replaced(all, next));
    }

    Nodes withEarlier(List<LeaderChange> earlier) {
        return new Nodes(all, source, isRead, reading, leadership.withEarlier(earlier), divergences);
    }

    Nodes withDivergences(Divergences next) {
        return new Nodes(all, source, isRead, reading, leadership, next);
    }

    /** Whether the keys and events that are shown are those of the node at this observer address. */
    public boolean isSource(HostPort id) {
        return source.filter(id::equals).isPresent();
    }

    /** The keys of this node are complete from now on, or are not; only those of the source count. */
    Nodes read(NodeState node, boolean complete) {
        return isSource(node.id()) ? new Nodes(all, source, complete, reading, leadership, divergences) : this;
    }

    /** Its keys are to be read anew, while those that were read stay shown. */
    Nodes readAgain() {
        return new Nodes(all, source, isRead, reading + 1, leadership, divergences);
    }

    /** After a step: who leads, and whose keys are shown. */
    Nodes settled(long nowNanos) {
        if (!isCluster()) {
            return this;
        }
        ObservedLeadership next = leadership.after(all, nowNanos);
        Optional<HostPort> leader = leader().map(NodeState::id);
        boolean stays = leader.isEmpty() || leader.equals(source);
        return stays
                ? new Nodes(all, source, isRead, reading, next, divergences)
                : new Nodes(all, leader, false, reading + 1, next, divergences);
    }

    /** It turned out to be a node of a cluster: nobody's keys are shown before it is known who leads. */
    Nodes withoutSource() {
        return new Nodes(all, Optional.empty(), false, reading, leadership, divergences);
    }
}
