package io.ticketing.server.raft;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Elects a successor without waiting for the election time-out when the leader's process has ended. A leader that is only slow,
 * paused or cut off keeps its port open or says nothing, and has its time-out as before. Such an election skips Raft's pre-vote, so
 * a majority must have found the port closed: no single node deposes a leader that the others still reach. Thread-safe.
 */
final class EarlyElection {
    private static final Logger LOG = LoggerFactory.getLogger(EarlyElection.class);

    /** For the others to find the same. After that the time-out is near. */
    private static final int ROUNDS = 40;

    private static final long PAUSE_MILLIS = 5;

    private final int slot;
    private final RaftServer.Division division;
    private final StatusReader status;
    private final Surveyor surveyor;
    private final Participation participation;
    private final Semaphore oneAtATime = new Semaphore(1);

    EarlyElection(RaftServer.Division division, Surveyor surveyor, Participation participation) {
        this.slot = Peers.slotOf(division.getId());
        this.division = division;
        this.status = new StatusReader(division);
        this.surveyor = surveyor;
        this.participation = participation;
    }

    /** There is reason to doubt the leader. Waits for other nodes, some seconds at most. */
    void consider() {
        if (!oneAtATime.tryAcquire()) {
            return;
        }
        try {
            succeedIfEnded(status.leaderSlot(), status.term());
        } catch (IOException | IllegalStateException failed) {
            LOG.debug("No early election: {}", failed.toString());
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        } finally {
            oneAtATime.release();
        }
    }

    private void succeedIfEnded(int leader, long term) throws IOException, InterruptedException {
        for (int round = 0; round < ROUNDS && follows(leader, term) && surveyor.isPortClosed(leader); round++) {
            participation.leaderHasEnded();
            Set<Integer> members = status.members().keySet();
            List<Integer> others = members.stream()
                    .filter(member -> member != slot && member != leader)
                    .toList();
            Survey survey = surveyor.ask(others);
            TermIndex last = status.lastEntry();
            if (participation.hasLeaderEnded()
                    && Successor.isNextAfterEnd(slot, term, last.getIndex(), members.size(), survey)) {
                stand(leader, term, last);
                return;
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    private boolean follows(int leader, long term) {
        return leader >= 0
                && leader != slot
                && participation.votes()
                && status.leaderSlot() == leader
                && status.term() == term;
    }

    /** As if the leader had handed over, which Ratis refuses once the term is not that of the last entry any more. */
    private void stand(int leader, long term, TermIndex last) throws IOException {
        participation.beforeVoting(term);
        LOG.info("the process of the leader at slot {} has ended; this node stands for election", leader);
        RaftGroupIdProto.Builder group = RaftGroupIdProto.newBuilder()
                .setId(division.getMemberId().getGroupId().toByteString());
        var _ = division.getRaftServer()
                .startLeaderElection(StartLeaderElectionRequestProto.newBuilder()
                        .setServerRequest(RaftRpcRequestProto.newBuilder()
                                .setRaftGroupId(group)
                                .setRequestorId(Peers.idOf(leader).toByteString())
                                .setReplyId(division.getId().toByteString()))
                        .setLeaderLastEntry(last.toProto())
                        .build());
    }
}
