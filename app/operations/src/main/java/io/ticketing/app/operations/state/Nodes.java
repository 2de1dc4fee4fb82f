package io.ticketing.app.operations.state;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.observer.SnapshotProgress;
import io.ticketing.protocol.HostPort;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The observed server, or the observed nodes of a cluster. This record is immutable.
 *
 * @param all the nodes in the order of their index in the cluster, followed by the nodes whose index is unknown
 * @param source the node whose keys and events are shown: the single server, or the most recent leader
 * @param isRead whether the source's keys have been read since it became the source or lost its connection
 * @param snapshotGeneration a counter that is incremented whenever the source's keys must be read again
 * @param leadership the current leader and the recent leader changes
 * @param divergences the pairs of nodes whose states differ
 * @param arriving how much of the source's snapshot has arrived, while a large one is being read
 * @param isLoginOpen whether a login of the tunnel waits for the user
 * @param others the addresses at which another server has taken the place of the chosen one
 */
public record Nodes(
        List<NodeState> all,
        Optional<HostPort> source,
        boolean isRead,
        int snapshotGeneration,
        ObservedLeadership leadership,
        Divergences divergences,
        Optional<SnapshotProgress> arriving,
        boolean isLoginOpen,
        List<OtherServer> others) {
    public static final Nodes NONE = new Nodes(
            List.of(),
            Optional.empty(),
            false,
            0,
            ObservedLeadership.NONE,
            Divergences.NONE,
            Optional.empty(),
            false,
            List.of());

    /**
     * Returns the nodes that the operator entered. A single address is assumed to be a single server until the server
     * reports otherwise.
     */
    public static Nodes of(Target target) {
        List<NodeState> all = target.endpoints().stream().map(NodeState::given).toList();
        Optional<HostPort> source = all.size() == 1 ? Optional.of(all.getFirst().id()) : Optional.empty();
        return NONE.changed(draft -> {
            draft.all = all;
            draft.source = source;
        });
    }

    /** Returns whether the target is a cluster and not a single server, as far as is known. */
    public boolean isCluster() {
        return all.size() > 1 || (all.size() == 1 && all.getFirst().isOfCluster());
    }

    /** Returns the name of the node that supplies keys and events, or an empty string while there is no such node. */
    public String sourceName() {
        return source().flatMap(this::node).map(NodeState::name).orElse("");
    }

    /** Returns the node with this observer address. */
    public Optional<NodeState> node(HostPort id) {
        for (NodeState node : all) {
            if (node.id().equals(id)) {
                return Optional.of(node);
            }
        }
        return Optional.empty();
    }

    /** Returns whether the nodes are observed through a relay. See {@link ObservedRelay}. */
    public boolean isRelay() {
        return all.stream().anyMatch(NodeState::isRelay);
    }

    /** Returns whether a relay cannot connect to its only server, or to so many nodes that no leader can be elected. */
    public boolean isDownBehindRelay() {
        long down = all.stream().filter(NodeState::isUnreachableForRelay).count();
        return down > 0 && 2 * down >= all.size() && all.stream().noneMatch(NodeState::leads);
    }

    /** Returns the current leader, if there is one. */
    public Optional<NodeState> leader() {
        return ObservedLeadership.leaderOf(all);
    }

    /** Returns what the node that supplies the keys and events has reported about itself. */
    public ServerFacts facts() {
        return source.flatMap(this::node).map(NodeState::facts).orElse(ServerFacts.NONE);
    }

    /** Returns the state of the observer connection that supplies the keys and events. */
    public Link link() {
        if (all.isEmpty()) {
            return new Link.None();
        }
        return isCluster() ? linkToLeader() : all.getFirst().link();
    }

    /** Returns the single server or the leader, if it answers. */
    public Optional<NodeState> server() {
        return isCluster() ? leader() : all.stream().filter(NodeState::isLive).findFirst();
    }

    private Link linkToLeader() {
        Optional<NodeState> leader = leader();
        if (leader.isPresent()) {
            return isRead ? new Link.Live() : new Link.Reading(leader.get().name());
        }
        boolean anyLive = all.stream().anyMatch(NodeState::isLive);
        if (!anyLive) {
            return bestLinkWithoutLiveNode();
        }
        String claimed = claimedLeader();
        return all.stream()
                .filter(node -> node.name().equals(claimed) && node.isRefusedForMemory())
                .map(NodeState::link)
                .findFirst()
                .orElseGet(() -> new Link.NoLeader(leadership.leaderlessSinceNanos(), claimed));
    }

    /** Returns the reason why no leader is seen. It is present exactly while {@link #link} is {@link Link.NoLeader}. */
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

    /**
     * Returns why there is no leader when no node names one: it is too early to say, a majority is missing, or none has
     * been elected. A node that refuses the console is running, and a node without history may have been running, so
     * both count as answering.
     */
    private MissingLeader withoutClaim() {
        if (all.stream().anyMatch(node -> node.isBeingReached() && !node.hasStatistics())) {
            return new MissingLeader.Undecided();
        }
        if (isRelay()) {
            return new MissingLeader.NotSeenByRelay();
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

    /**
     * Returns the node whose report shows that a cluster has a leader: the leader itself, or else a node that follows a
     * leader which cannot be observed. If the named node is observed, its own word that it does not lead counts.
     */
    public Optional<NodeState> voucher() {
        return leader().or(() -> witness().filter(_ -> !claimedLeader().isEmpty()));
    }

    /** Returns the connected node with the highest term, preferring one that knows a leader. */
    private Optional<NodeState> witness() {
        return all.stream()
                .filter(NodeState::isLive)
                .max(Comparator.comparingLong(NodeState::term).thenComparing(node -> node.claimedLeader() >= 0));
    }

    /**
     * Returns the name of the leader that the live node with the highest term reports, or an empty string if there is
     * no such leader or that leader is live.
     */
    private String claimedLeader() {
        return witness()
                .map(NodeState::claimedLeader)
                .filter(slot -> slot >= 0 && all.stream().noneMatch(node -> node.slot() == slot && node.isLive()))
                .map(NodeState::nameOf)
                .orElse("");
    }

    /** Returns the most promising connection state among the nodes, for the case that none of them is live. */
    private Link bestLinkWithoutLiveNode() {
        return first(Link.Silent.class)
                .or(() -> first(Link.Connecting.class))
                .or(() -> first(Link.Lost.class))
                .orElseGet(() -> all.getFirst().link());
    }

    private Optional<Link> first(Class<? extends Link> kind) {
        return all.stream().map(NodeState::link).filter(kind::isInstance).findFirst();
    }

    /** Returns whether the connection to this node waits for the user's login, and so says nothing about the node. */
    public boolean awaitsLogin(NodeState node) {
        return isLoginOpen && node.link() instanceof Link.Connecting connecting && !connecting.isWelcomed();
    }

    /** Returns whether the connection to any node waits for the user's login. */
    public boolean awaitsLogin() {
        return isLoginOpen && all.stream().anyMatch(this::awaitsLogin);
    }

    /** Returns whether any node has ever welcomed or refused this program. */
    public boolean hasAnyAnswered() {
        return all.stream()
                .anyMatch(node -> node.facts().isWelcomed()
                        || node.isRefused()
                        || node.tooOld().isPresent());
    }

    /** Returns the evidence that another server answers in place of the chosen one, until the operator has decided. */
    public Optional<OtherServer> otherServer() {
        return others.stream().filter(other -> !other.isOutvotedIn(this)).findFirst();
    }

    Optional<OtherServer> otherAt(HostPort id) {
        return others.stream().filter(other -> other.node().equals(id)).findFirst();
    }

    /** Returns whether the process with this id has been taken for the chosen server's node at this observer address. */
    public boolean isChosenAt(HostPort id, String serverId) {
        return otherAt(id).isEmpty()
                && node(id).filter(node -> node.facts().isWelcomed() && !node.isRefused())
                        .filter(node -> node.facts().welcome().getServerId().equals(serverId))
                        .isPresent();
    }

    /** Returns whether another server is shown in place of the chosen one, or whatever was observed has been disowned. */
    public boolean showsNothingOfChosen() {
        return others.stream()
                        .anyMatch(other ->
                                node(other.node()).filter(other::isShownAs).isPresent())
                || (hasAnyAnswered()
                        && all.stream()
                                .allMatch(node ->
                                        node.isRefused() && !node.facts().isWelcomed()));
    }

    /** Returns whether this client address is known to lead to another server. */
    public boolean leadsElsewhere(HostPort client) {
        return others.stream()
                .anyMatch(other -> other.chosen().endpoint().client().equals(client));
    }

    /** Returns the nodes with the last facts of the chosen server in place of those of any other. */
    Nodes asChosen() {
        return withAll(all.stream()
                .map(node -> otherAt(node.id()).map(OtherServer::chosen).orElse(node))
                .toList());
    }

    /** Stops showing the other servers that the chosen cluster can do without. */
    Nodes withoutOutvoted(long nowNanos) {
        Nodes next = this;
        for (OtherServer other : others) {
            if (other.isOutvotedIn(this)
                    && node(other.node()).filter(other::isShownAs).isPresent()) {
                next = next.with(other.chosen().withLink(new Link.Lost(other.what(), nowNanos)))
                        .read(other.chosen(), false);
            }
        }
        return next;
    }

    /** Returns whether the former leader, whose keys are still shown, answers and has no successor. */
    boolean isLeaderless() {
        return isCluster()
                && leader().isEmpty()
                && source.flatMap(this::node).filter(NodeState::isLive).isPresent();
    }

    Nodes withOtherAt(HostPort id, Optional<OtherServer> found) {
        List<OtherServer> next = Stream.concat(
                        others.stream().filter(other -> !other.node().equals(id)), found.stream())
                .toList();
        return changed(draft -> draft.others = next);
    }

    Nodes withLoginOpen(boolean isOpen) {
        return changed(draft -> draft.isLoginOpen = isOpen);
    }

    /** Adds a node from which the others can be discovered, unless an entered node has answered in the meantime. */
    Nodes withFound(FoundCluster found) {
        if (hasAnyAnswered() || node(found.node().observer()).isPresent()) {
            return this;
        }
        Stream<NodeState> entered = all.stream().map(node -> node.withSlot(found.slotOf(node.endpoint())));
        NodeState added = NodeState.discovered(found.node(), found.slotOf(found.node()));
        return withAll(Stream.concat(entered, Stream.of(added)).toList()).withoutSource();
    }

    Nodes withAll(List<NodeState> next) {
        return changed(draft -> draft.all = next);
    }

    Nodes with(NodeState next) {
        return withAll(NodeDiscovery.replaced(all, next));
    }

    Nodes withEarlier(List<LeaderChange> earlier) {
        return changed(draft -> draft.leadership = leadership.withEarlier(earlier));
    }

    Nodes withArriving(SnapshotProgress next) {
        return changed(draft -> draft.arriving = Optional.of(next));
    }

    Nodes withDivergences(Divergences next) {
        return changed(draft -> draft.divergences = next);
    }

    /** Returns whether the node with this observer address supplies the keys and events. */
    public boolean isSource(HostPort id) {
        return source.filter(id::equals).isPresent();
    }

    /**
     * Marks the node's keys as complete or incomplete. This has no effect unless the console takes its keys from this
     * node.
     */
    Nodes read(NodeState node, boolean complete) {
        return isSource(node.id())
                ? changed(draft -> {
                    draft.isRead = complete;
                    draft.arriving = Optional.empty();
                })
                : this;
    }

    /** Requests a new snapshot from the node that supplies the keys. The current keys stay visible in the meantime. */
    Nodes readAgain() {
        return changed(draft -> draft.snapshotGeneration = snapshotGeneration + 1);
    }

    /**
     * Updates which node leads according to the nodes' latest reports. A new leader becomes the node that supplies the
     * keys and events.
     */
    Nodes withUpdatedLeader(long nowNanos) {
        if (!isCluster()) {
            return this;
        }
        ObservedLeadership next = leadership.after(all, nowNanos);
        Optional<HostPort> leader = leader().map(NodeState::id);
        boolean stays = leader.isEmpty() || leader.equals(source);
        return stays
                ? changed(draft -> draft.leadership = next)
                : changed(draft -> {
                    draft.source = leader;
                    draft.isRead = false;
                    draft.snapshotGeneration = snapshotGeneration + 1;
                    draft.leadership = next;
                    draft.arriving = Optional.empty();
                });
    }

    /**
     * Stops taking keys from a supposed single server that turns out to be a cluster node. No keys are shown until the
     * leader is known.
     */
    Nodes withoutSource() {
        return changed(draft -> {
            draft.source = Optional.empty();
            draft.isRead = false;
            draft.arriving = Optional.empty();
        });
    }

    /** Returns how many nodes of a cluster do not answer, without those that are still being reached for the first time. */
    public int missing() {
        return (int) all().stream()
                .filter(node -> isCluster() && !node.isReachable() && !node.isBeingReached())
                .filter(node -> !node.lacksHistory() && !awaitsLogin(node))
                .count();
    }

    private Nodes changed(Consumer<Draft> change) {
        Draft draft = new Draft();
        change.accept(draft);
        return new Nodes(
                draft.all,
                draft.source,
                draft.isRead,
                draft.snapshotGeneration,
                draft.leadership,
                draft.divergences,
                draft.arriving,
                draft.isLoginOpen,
                draft.others);
    }

    /** A mutable copy of these nodes, so that a change names only what differs. */
    private final class Draft {
        List<NodeState> all = Nodes.this.all;
        Optional<HostPort> source = Nodes.this.source;
        boolean isRead = Nodes.this.isRead;
        int snapshotGeneration = Nodes.this.snapshotGeneration;
        ObservedLeadership leadership = Nodes.this.leadership;
        Divergences divergences = Nodes.this.divergences;
        Optional<SnapshotProgress> arriving = Nodes.this.arriving;
        boolean isLoginOpen = Nodes.this.isLoginOpen;
        List<OtherServer> others = Nodes.this.others;
    }
}
