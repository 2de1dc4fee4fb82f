package io.ticketing.server.raft;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.raft.rpc.PeerMap;
import io.ticketing.server.raft.rpc.PeerSecurity;
import io.ticketing.server.raft.rpc.RemoteLeader;
import java.io.IOException;
import java.util.ArrayList;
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
 * Changes who belongs to a cluster and who leads it, from outside, through the nodes' logs. A change is checked before it is asked for,
 * and done when the leader shows it. Every call waits for its result: some seconds, or while a new node catches up. Used by one thread.
 */
public final class ClusterAdmin implements AutoCloseable {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Long enough for an election, or for another change to end. */
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final ClusterConfig cluster;
    private final PeerSecurity security;
    private final RefusedPeerLog refusals;
    private final PeerMap peers;

    private ClusterAdmin(ClusterConfig cluster, PeerSecurity security, RefusedPeerLog refusals) {
        this.cluster = cluster;
        this.security = security;
        this.refusals = refusals;
        this.peers = Peers.mapOf(cluster, security);
    }

    /**
     * Of this cluster; its slot and data directory do not matter.
     *
     * @throws IOException with a sentence for people, if its nodes want TLS and a file for that cannot be used
     */
    public static ClusterAdmin of(ClusterConfig cluster) throws IOException {
        RefusedPeerLog refusals = new RefusedPeerLog(System::nanoTime);
        return new ClusterAdmin(cluster, RaftTls.of(cluster, refusals), refusals);
    }

    Survey survey() {
        return surveyorOf(peers).discover(Peers.slotsOf(cluster), _ -> true);
    }

    private Surveyor surveyorOf(PeerMap nodes) {
        return new Surveyor(nodes, Peers.groupIdOf(cluster), System::nanoTime);
    }

    /** The members as the nodes that answer have them, by slot; empty when none answers. */
    public List<Member> list() {
        Survey survey = survey();
        List<Member> members = new ArrayList<>();
        survey.members()
                .forEach((slot, peer) -> members.add(new Member(
                        slot,
                        peer.getAddress(),
                        survey.node(slot).map(SurveyedNode::role),
                        survey.votersAmong(Set.of(slot)) > 0)));
        return members;
    }

    /** What to say when {@link #list} is empty. */
    public Problem whyNobodyAnswers() {
        return refusals.latest().map(Problem::verbatim).orElse(Problem.of("members.silent"));
    }

    /** Hands leadership to the node at this slot. */
    public MembershipOutcome transferTo(int slot) {
        return transferTo(slot, () -> {});
    }

    /** The same for who measures it: {@code asking} runs just before each time that the leader is asked. */
    public MembershipOutcome transferTo(int slot, Runnable asking) {
        return change(survey -> MemberChecks.ofTransfer(slot, survey), leader -> leader.slot() == slot, (leader, _) -> {
            asking.run();
            return leader.transferTo(Peers.idOf(slot));
        });
    }

    /** Takes the node at this slot out for good; it stops by itself. The others must be able to go on without it. */
    public MembershipOutcome remove(int slot) {
        return change(
                survey -> MemberChecks.ofRemoval(slot, survey),
                leader -> !leader.members().containsKey(slot),
                (leader, before) -> leader.setMembers(
                        before,
                        before.stream()
                                .filter(peer -> Peers.slotOf(peer.getId()) != slot)
                                .toList()));
    }

    /** Takes in a node that runs already, at a slot that is free and with an empty data directory. */
    public MembershipOutcome add(int slot, HostPort raft) {
        RaftPeer added = Peers.peer(slot, raft);
        return change(
                survey -> MemberChecks.ofAddition(slot, raft, whoIsAt(added), survey),
                leader -> leader.members().containsKey(slot),
                (leader, before) -> leader.setMembers(
                        before, Stream.concat(before.stream(), Stream.of(added)).toList()));
    }

    private Optional<SurveyedNode> whoIsAt(RaftPeer peer) {
        try (PeerMap one = new PeerMap(List.of(peer), true, security)) {
            return surveyorOf(one).askAtAddressOf(Peers.slotOf(peer.getId()));
        } catch (IOException notClosed) {
            return Optional.empty();
        }
    }

    private interface Request {
        boolean send(RemoteLeader leader, List<RaftPeer> members) throws IOException;
    }

    /** A reply may be lost with the leader; then the next one shows whether it was done, or is asked again. */
    private MembershipOutcome change(
            Function<Survey, Optional<Problem>> refusal, Predicate<SurveyedNode> isDone, Request request) {
        long endNanos = System.nanoTime() + TIMEOUT_NANOS;
        boolean wasAsked = false;
        do {
            Survey survey = survey();
            Optional<SurveyedNode> leader = survey.leader().filter(SurveyedNode::isSettled);
            if (survey.nodes().isEmpty() && !wasAsked) {
                return new MembershipOutcome.Failed(whyNobodyAnswers());
            }
            if (leader.isPresent()) {
                if (wasAsked && isDone.test(leader.get())) {
                    return new MembershipOutcome.Done();
                }
                Optional<MembershipOutcome> outcome = refusal.apply(survey)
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

    /** Empty if it is not known what became of it. */
    private Optional<MembershipOutcome> ask(SurveyedNode leader, Request request) {
        RemoteLeader remote = new RemoteLeader(peers, Peers.groupIdOf(cluster), Peers.idOf(leader.slot()));
        try {
            return request.send(remote, List.copyOf(leader.members().values()))
                    ? Optional.of(new MembershipOutcome.Done())
                    : Optional.empty();
        } catch (IOException failure) {
            // Nodes tell failures by their names, not as objects.
            return OpeningFailure.rootOf(failure).contains(ReconfigurationTimeoutException.class.getName())
                    ? Optional.of(new MembershipOutcome.Failed(Problem.verbatim(
                            "The leader and the new node do not reach each other, so nothing was changed. Check the"
                                    + " network between the nodes' logs, and the new node's --peers and certificate.")))
                    : Optional.empty();
        }
    }

    @Override
    public void close() {
        try {
            peers.close();
        } catch (IOException ending) {
            // Nothing is kept here that could be lost.
        }
    }
}
