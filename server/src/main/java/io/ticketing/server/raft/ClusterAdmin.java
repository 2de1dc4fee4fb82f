package io.ticketing.server.raft;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.raft.rpc.PeerMap;
import io.ticketing.server.raft.rpc.PeerSecurity;
import io.ticketing.server.raft.rpc.RemoteLeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;

/**
 * An admin client that changes a cluster's membership or leader through the nodes' raft ports. Each change is validated
 * before it is requested, and is complete when the leader reports it. Every call blocks for a few seconds, or for as
 * long as a new node needs to catch up. This class is not thread-safe.
 */
public final class ClusterAdmin implements AutoCloseable {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** This is long enough for an election, or for another membership change to finish. */
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final ClusterConfig cluster;
    private final PeerSecurity security;
    private final RefusedPeerLog refusals;
    private final PeerMap peers;

    private ClusterAdmin(ClusterConfig cluster, PeerSecurity security, RefusedPeerLog refusals) {
        this.cluster = cluster;
        this.security = security;
        this.refusals = refusals;
        this.peers = RaftPeers.mapOf(cluster, security);
    }

    /**
     * Creates an admin client for the cluster. The local node's data directory is ignored, and its slot matters only
     * for {@link MemberList#hasUpgradedMajority}.
     *
     * @throws IOException with a message for the user if the nodes use TLS and one of the TLS files is unusable
     */
    public static ClusterAdmin of(ClusterConfig cluster) throws IOException {
        RefusedPeerLog refusals = new RefusedPeerLog(System::nanoTime);
        return new ClusterAdmin(cluster, RaftTls.of(cluster, refusals), refusals);
    }

    ClusterStatus pollStatus() {
        return statusClientOf(peers).discover(RaftPeers.slotsOf(cluster), _ -> true);
    }

    private ClusterStatusClient statusClientOf(PeerMap nodes) {
        return new ClusterStatusClient(nodes, RaftPeers.groupIdOf(cluster), System::nanoTime);
    }

    /** Returns the cluster's members, as reported by the nodes that answer. */
    public MemberList list() {
        ClusterStatus status = pollStatus();
        List<Member> members = new ArrayList<>();
        status.members()
                .forEach((slot, peer) -> members.add(new Member(
                        slot,
                        peer.getAddress(),
                        status.node(slot).map(PeerStatus::role),
                        status.votersAmong(Set.of(slot)) > 0)));
        return new MemberList(members, status.outdatedNodes(), status.hasUpgradedMajorityWith(cluster));
    }

    /** Returns the error message to show when no node has answered, so that {@link #list} has no members. */
    public Problem unreachableProblem() {
        return refusals.latest().map(Problem::verbatim).orElse(Problem.of("members.silent"));
    }

    /** Transfers leadership to the node with the given slot. */
    public MembershipOutcome transferTo(int slot) {
        return transferTo(slot, () -> {});
    }

    /**
     * Transfers leadership, and runs {@code asking} just before each request to the leader so that the caller can time
     * the transfer.
     */
    public MembershipOutcome transferTo(int slot, Runnable asking) {
        return change(
                status -> MembershipValidator.ofTransfer(slot, status),
                leader -> leader.slot() == slot,
                (leader, _) -> {
                    asking.run();
                    return leader.transferTo(RaftPeers.idOf(slot));
                });
    }

    /**
     * Permanently removes the node with the given slot, which then stops by itself. The remaining nodes must still have
     * a majority. A leader first hands over its leadership, which delivers its last grants.
     */
    public MembershipOutcome remove(int slot) {
        return successorBeforeRemovalOf(slot)
                .map(this::transferTo)
                .filter(MembershipOutcome.Failed.class::isInstance)
                .orElseGet(() -> removeFollower(slot));
    }

    private Optional<Integer> successorBeforeRemovalOf(int slot) {
        ClusterStatus status = pollStatus();
        if (status.leader().filter(leader -> leader.slot() == slot).isEmpty()
                || MembershipValidator.ofRemoval(slot, status).isPresent()) {
            return Optional.empty();
        }
        return status.nodes().stream()
                .filter(node -> node.slot() != slot
                        && MembershipValidator.ofTransfer(node.slot(), status).isEmpty())
                .max(Comparator.comparingLong(PeerStatus::lastIndex))
                .map(PeerStatus::slot);
    }

    private MembershipOutcome removeFollower(int slot) {
        return change(
                status -> MembershipValidator.ofRemoval(slot, status),
                leader -> !leader.members().containsKey(slot),
                (leader, before) -> leader.setMembers(
                        before,
                        before.stream()
                                .filter(peer -> RaftPeers.slotOf(peer.getId()) != slot)
                                .toList()));
    }

    /**
     * Adds a node under an unused slot. The node must already be running, and must have started with an empty data
     * directory.
     */
    public MembershipOutcome add(int slot, HostPort raft) {
        RaftPeer added = RaftPeers.peer(slot, raft);
        return change(
                status -> MembershipValidator.ofAddition(slot, raft, statusAt(added), status),
                leader -> leader.members().containsKey(slot),
                (leader, before) -> leader.setMembers(
                        before, Stream.concat(before.stream(), Stream.of(added)).toList()));
    }

    private Optional<PeerStatus> statusAt(RaftPeer peer) {
        try (PeerMap one = new PeerMap(List.of(peer), true, security)) {
            return statusClientOf(one).pollAtAddressOf(RaftPeers.slotOf(peer.getId()));
        } catch (IOException notClosed) {
            return Optional.empty();
        }
    }

    private interface Request {
        boolean send(RemoteLeader leader, List<RaftPeer> members) throws IOException;
    }

    /**
     * Validates and requests a change, retrying until the timeout. If the leader fails before it replies, the next
     * leader's status shows whether the change was made or must be requested again.
     */
    private MembershipOutcome change(
            Function<ClusterStatus, Optional<Problem>> refusal, Predicate<PeerStatus> isDone, Request request) {
        long endNanos = System.nanoTime() + TIMEOUT_NANOS;
        boolean wasAsked = false;
        do {
            ClusterStatus status = pollStatus();
            Optional<String> outdated = status.outdatedNodes();
            if (outdated.isPresent()) {
                return new MembershipOutcome.Failed(Problem.verbatim(outdated.get()));
            }
            Optional<PeerStatus> leader = status.leader().filter(PeerStatus::isSettled);
            if (status.nodes().isEmpty() && !wasAsked) {
                return new MembershipOutcome.Failed(unreachableProblem());
            }
            if (leader.isPresent()) {
                if (wasAsked && isDone.test(leader.get())) {
                    return new MembershipOutcome.Done();
                }
                Optional<MembershipOutcome> outcome = refusal.apply(status)
                        .<MembershipOutcome>map(MembershipOutcome.Failed::new)
                        .or(() -> ask(leader.get(), request));
                if (outcome.isPresent()) {
                    return outcome.get();
                }
                wasAsked = true;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        } while (System.nanoTime() - endNanos < 0 && !Thread.currentThread().isInterrupted());
        return new MembershipOutcome.Failed(wasAsked ? Problem.of("members.late") : Problem.of("members.leaderless"));
    }

    /** Sends the request to the leader. Returns empty if the outcome is unknown. */
    private Optional<MembershipOutcome> ask(PeerStatus leader, Request request) {
        RemoteLeader remote = new RemoteLeader(peers, RaftPeers.groupIdOf(cluster), RaftPeers.idOf(leader.slot()));
        try {
            return request.send(remote, List.copyOf(leader.members().values()))
                    ? Optional.of(new MembershipOutcome.Done())
                    : Optional.empty();
        } catch (IOException failure) {
            // Look for the class name in the message, because nodes send exceptions as text, not as serialized objects.
            return LogOpenErrors.rootMessage(failure).contains(ReconfigurationTimeoutException.class.getName())
                    ? Optional.of(new MembershipOutcome.Failed(
                            Problem.verbatim("The leader and the new node cannot reach each other, so nothing was"
                                    + " changed. Check the"
                                    + " network between the nodes' raft ports, and the new node's"
                                    + " --peers and certificate.")))
                    : Optional.empty();
        }
    }

    @Override
    public void close() {
        try {
            peers.close();
        } catch (IOException ending) {
            // This client holds no data that a failed close could lose.
        }
    }
}
