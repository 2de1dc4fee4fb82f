package io.ticketing.server.raft;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election without waiting for the election timeout when the leader is evidently gone: each node that could be
 * the leader has a closed raft port, or says that it is a follower. A leader that is merely slow, paused or partitioned
 * does neither, and gets the normal timeout.
 *
 * <p>The first round of this election skips Raft's pre-vote, so each node of a majority must have seen that evidence
 * itself. That way, one node cannot depose a leader that the others still reach.
 */
final class EarlyElection {
    private static final Logger LOG = LoggerFactory.getLogger(EarlyElection.class);

    /** The first pause between two polls of the other nodes. The pause doubles each time. */
    private static final long FIRST_PAUSE_MILLIS = 5;

    private static final long MAX_PAUSE_MILLIS = 80;

    /** How often a node that waits for an answer checks whether it still needs that answer. */
    private static final long RECHECK_MILLIS = 20;

    private final int slot;
    private final RaftServer.Division division;
    private final StatusReader status;
    private final ClusterStatusClient statusClient;
    private final RaftSafetyRules safetyRules;
    private final Semaphore doubts = new Semaphore(1);

    private long commitIndexAtLastElection = Long.MIN_VALUE;

    EarlyElection(RaftServer.Division division, ClusterStatusClient statusClient, RaftSafetyRules safetyRules) {
        this.slot = RaftPeers.slotOf(division.getId());
        this.division = division;
        this.status = new StatusReader(division);
        this.statusClient = statusClient;
        this.safetyRules = safetyRules;
    }

    /** Makes {@link #watch} check the leader at once. Any thread may call it. */
    void doubtLeader() {
        doubts.release();
    }

    /**
     * Waits briefly for a reason to doubt the leader, and starts an election if the leader is gone. A node that knows no
     * leader, as after its start or the loss of the majority, always has such a reason. Call it again and again, from one
     * thread at a time.
     */
    void watch() {
        try {
            if (doubts.tryAcquire(MAX_PAUSE_MILLIS, TimeUnit.MILLISECONDS) || status.leaderSlot() < 0) {
                doubts.drainPermits();
                electIfLeaderIsGone(status.leaderSlot(), status.term());
            }
        } catch (IOException | RuntimeException failed) {
            LOG.debug("No early election: {}", failed.toString());
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Polls the other nodes until an election starts or a leader is heard from.
     *
     * @param leader the slot of the leader that this node knows, or -1
     */
    private void electIfLeaderIsGone(int leader, long term) throws IOException, InterruptedException {
        long heard = safetyRules.activityCount();
        BooleanSupplier isUnchanged = () -> follows(leader, term) && safetyRules.activityCount() == heard;
        long pauseMillis = FIRST_PAUSE_MILLIS;
        while (isUnchanged.getAsBoolean()) {
            long leaderlessTerm = findLeaderlessTerm(leader, term, isUnchanged);
            if (!isUnchanged.getAsBoolean()) {
                return;
            }
            safetyRules.reportLeaderlessTerm(leaderlessTerm);
            TermIndex last = status.lastEntry();
            // Ratis starts this kind of election only on a node whose last entry is of the current term.
            if (leaderlessTerm == term
                    && last.getTerm() == term
                    && hasCommittedSinceLastElection()
                    && isChosen(last, pauseMillis == MAX_PAUSE_MILLIS)
                    && isUnchanged.getAsBoolean()) {
                long commitIndex = status.commitIndex();
                startElection(leader, last);
                commitIndexAtLastElection = commitIndex;
                return;
            }
            Thread.sleep(pauseMillis);
            pauseMillis = Math.min(2 * pauseMillis, MAX_PAUSE_MILLIS);
        }
    }

    /**
     * A leader steps down if the follower that it needs takes longer than the election timeout to receive some entries. A
     * new term makes that follower reject them, so electing at once each time would keep it from ever catching up.
     */
    private boolean hasCommittedSinceLastElection() {
        return status.commitIndex() > commitIndexAtLastElection;
    }

    private boolean follows(int leader, long term) {
        return status.isFollower()
                && safetyRules.isVoter()
                && !safetyRules.isStopping()
                && status.hasData()
                && !status.isLeftOut()
                && !status.otherMembers().isEmpty()
                && status.leaderSlot() == leader
                && status.term() == term;
    }

    /**
     * Returns the latest term that evidently has no leader, or {@link NodeReport#NO_TERM}. A node that knows no leader
     * asks all members, so it can also speak for the terms that it has missed.
     */
    private long findLeaderlessTerm(int leader, long term, BooleanSupplier isUnchanged) throws InterruptedException {
        return awaitWhile(isUnchanged, statusClient.pollRunning(leader < 0 ? status.otherMembers() : List.of(leader)))
                .filter(running -> running.hasOnlyFollowersOf(status.members().keySet()))
                .map(running -> leader < 0 ? Math.max(term, running.highestTerm()) : term)
                .orElse(NodeReport.NO_TERM);
    }

    /** A silent node takes seconds to time out. By then a new leader may have come and gone, and need this thread. */
    static Optional<ClusterStatus> awaitWhile(BooleanSupplier isWanted, CompletableFuture<Optional<ClusterStatus>> poll)
            throws InterruptedException {
        CountDownLatch done = new CountDownLatch(1);
        var _ = poll.whenComplete((_, _) -> done.countDown());
        while (!done.await(RECHECK_MILLIS, TimeUnit.MILLISECONDS)) {
            if (!isWanted.getAsBoolean()) {
                return Optional.empty();
            }
        }
        return poll.join();
    }

    /**
     * Returns whether this node is the one to start the election. At first that needs the agreement of all nodes that
     * answer, because one that is about to agree could become a competing candidate.
     */
    private boolean isChosen(TermIndex last, boolean hasWaitedEnough) {
        List<Integer> others = status.otherMembers();
        ClusterStatus survey = statusClient.pollWithin(others, MAX_PAUSE_MILLIS);
        return (hasWaitedEnough || survey.nodes().stream().allMatch(node -> node.supportsElectionAfter(last.getTerm())))
                && SuccessorSelector.shouldStartEarlyElection(slot, last, others.size() + 1, survey);
    }

    /**
     * Starts an election by simulating a leadership transfer from the old leader, or from this node if it knows none.
     * Ratis rejects the request if it has meanwhile learned of a later term or of another leader.
     */
    private void startElection(int leader, TermIndex last) throws IOException {
        safetyRules.beforeVoting(last.getTerm());
        LOG.info(
                "a majority has found that the leader of term {} is gone; this node starts an election",
                last.getTerm());
        RaftGroupIdProto.Builder group = RaftGroupIdProto.newBuilder()
                .setId(division.getMemberId().getGroupId().toByteString());
        var _ = division.getRaftServer()
                .startLeaderElection(StartLeaderElectionRequestProto.newBuilder()
                        .setServerRequest(RaftRpcRequestProto.newBuilder()
                                .setRaftGroupId(group)
                                .setRequestorId(RaftPeers.idOf(leader < 0 ? slot : leader)
                                        .toByteString())
                                .setReplyId(division.getId().toByteString()))
                        .setLeaderLastEntry(last.toProto())
                        .build());
    }
}
