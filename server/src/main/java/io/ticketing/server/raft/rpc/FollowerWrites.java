package io.ticketing.server.raft.rpc;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Lets a leader's entries and snapshots into this node's log one at a time, each in one step with the check of its term. Ratis does
 * neither; see {@code docs/adr/0020-a-follower-checks-and-appends-in-one-step.md}. Votes and heartbeats do not pass through here, so
 * they never wait for the log's disk. Thread-safe.
 */
final class FollowerWrites {
    /** The sender of a request has given up by then. */
    private static final long LONGEST_WAIT_MILLIS = SocketRpc.TIMEOUT_MILLIS;

    /** Held from the start of a write until it is on the disk, which another thread reports. */
    private final Semaphore turn = new Semaphore(1, true);

    private final RaftServer server;

    FollowerWrites(RaftServer server) {
        this.server = server;
    }

    /** Hands a leader's request to Ratis. The future completes when the request's data are on the disk. */
    interface Write<T> {
        CompletableFuture<T> start() throws IOException;
    }

    /**
     * Starts the write under Ratis' monitor, which votes, the election timer and every change of role also need.
     *
     * @param leader the header of the leader's request
     * @throws IOException if the write before this one takes too long, or if this node stands for election again; the leader then
     *     repeats its request
     */
    <T> CompletableFuture<T> run(RaftServer.Division division, RaftRpcRequestProto leader, long term, Write<T> write)
            throws IOException {
        if (mustStepDown(division, term)) {
            stepDown(leader, term);
        }
        takeTurn();
        CompletableFuture<T> written;
        try {
            synchronized (division) {
                if (mustStepDown(division, term)) {
                    throw new IOException("This node does not follow the leader of term " + term + " just now.");
                }
                written = write.start();
            }
        } catch (IOException | RuntimeException | Error failure) {
            turn.release();
            throw failure;
        }
        return written.whenComplete((_, _) -> turn.release());
    }

    /** Returns when every write that has started is on the disk. */
    void awaitDisk() throws IOException {
        takeTurn();
        turn.release();
    }

    private static boolean mustStepDown(RaftServer.Division division, long leaderTerm) {
        DivisionInfo own = division.getInfo();
        return !own.isFollower() && leaderTerm >= own.getCurrentTerm();
    }

    /**
     * A leader or candidate that steps down waits for the threads of its old role, and those threads may need the monitor. So it steps
     * down for an empty heartbeat first, and holds no lock while it waits.
     */
    private void stepDown(RaftRpcRequestProto leader, long term) throws IOException {
        var _ = server.appendEntries(AppendEntriesRequestProto.newBuilder()
                .setServerRequest(leader)
                .setLeaderTerm(term)
                .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                .build());
    }

    private void takeTurn() throws IOException {
        try {
            if (!turn.tryAcquire(LONGEST_WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
                throw new IOException("This node is still writing earlier entries to its disk.");
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The wait for this node's disk was interrupted.");
        }
    }
}
