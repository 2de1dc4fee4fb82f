package io.ticketing.server.raft;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election without waiting for the election timeout when the leader's process has exited, which a closed raft
 * port reveals. A leader that is merely slow, paused or partitioned does not refuse connections, and gets the normal
 * timeout.
 *
 * <p>This election skips Raft's pre-vote, so a majority must have found the port closed. That way, one node cannot
 * depose a leader that the others still reach. This class is thread-safe.
 */
final class EarlyElection {
    private static final Logger LOG = LoggerFactory.getLogger(EarlyElection.class);

    /**
     * The first pause between two polls that ask whether the other nodes have also found the leader's port closed. The
     * pause doubles each time.
     */
    private static final long FIRST_PAUSE_MILLIS = 5;

    private static final long MAX_PAUSE_MILLIS = 80;

    private final int slot;
    private final RaftServer.Division division;
    private final StatusReader status;
    private final ClusterStatusClient statusClient;
    private final RaftSafetyRules safetyRules;
    private final AtomicInteger pendingChecks = new AtomicInteger();

    EarlyElection(RaftServer.Division division, ClusterStatusClient statusClient, RaftSafetyRules safetyRules) {
        this.slot = RaftPeers.slotOf(division.getId());
        this.division = division;
        this.status = new StatusReader(division);
        this.statusClient = statusClient;
        this.safetyRules = safetyRules;
    }

    /**
     * Starts an election if the leader's process has exited. The first caller blocks and also repeats the check for any
     * calls that arrive meanwhile; those callers return immediately.
     */
    void checkLeader() {
        if (pendingChecks.getAndIncrement() > 0) {
            return;
        }
        for (int open = 1; open > 0; open = pendingChecks.addAndGet(-open)) {
            try {
                electIfLeaderExited(status.leaderSlot(), status.term());
            } catch (IOException | RuntimeException failed) {
                LOG.debug("No early election: {}", failed.toString());
            } catch (InterruptedException ending) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Polls the other nodes until this node or another one starts an election, the leader is heard from again, or the
     * election timeout passes.
     */
    private void electIfLeaderExited(int leader, long term) throws IOException, InterruptedException {
        long heard = safetyRules.activityCount();
        long pauseMillis = FIRST_PAUSE_MILLIS;
        while (follows(leader, term) && statusClient.isPortClosed(leader) && safetyRules.activityCount() == heard) {
            safetyRules.leaderHasEnded();
            Set<Integer> members = status.members().keySet();
            List<Integer> others = members.stream()
                    .filter(member -> member != slot && member != leader)
                    .toList();
            ClusterStatus survey = statusClient.pollWithin(others, MAX_PAUSE_MILLIS);
            TermIndex last = status.lastEntry();
            // Wait for the other nodes, because one that has not yet noticed the leader's closed port may be about to,
            // and could then become a competing candidate.
            boolean hasWaitedEnough = pauseMillis == MAX_PAUSE_MILLIS
                    || survey.nodes().stream().allMatch(node -> node.report().leaderHasEnded());
            if (hasWaitedEnough
                    && safetyRules.activityCount() == heard
                    && SuccessorSelector.shouldStartEarlyElection(
                            slot, term, last.getIndex(), members.size(), survey)) {
                startElection(leader, term, last);
                return;
            }
            Thread.sleep(pauseMillis);
            pauseMillis = Math.min(2 * pauseMillis, MAX_PAUSE_MILLIS);
        }
    }

    private boolean follows(int leader, long term) {
        return leader >= 0
                && leader != slot
                && safetyRules.isVoter()
                && !status.isLeftOut()
                && status.leaderSlot() == leader
                && status.term() == term;
    }

    /**
     * Starts an election by simulating a leadership transfer from the old leader. Ratis rejects the request if the
     * current term is no longer the term of the last entry.
     */
    private void startElection(int leader, long term, TermIndex last) throws IOException {
        safetyRules.beforeVoting(term);
        LOG.info("the process of the leader at slot {} has exited; this node starts an election", leader);
        RaftGroupIdProto.Builder group = RaftGroupIdProto.newBuilder()
                .setId(division.getMemberId().getGroupId().toByteString());
        var _ = division.getRaftServer()
                .startLeaderElection(StartLeaderElectionRequestProto.newBuilder()
                        .setServerRequest(RaftRpcRequestProto.newBuilder()
                                .setRaftGroupId(group)
                                .setRequestorId(RaftPeers.idOf(leader).toByteString())
                                .setReplyId(division.getId().toByteString()))
                        .setLeaderLastEntry(last.toProto())
                        .build());
    }
}
