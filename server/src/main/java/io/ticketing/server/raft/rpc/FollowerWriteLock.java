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
 * Serializes a leader's appends and snapshot chunks on this node, and makes each write atomic with the check of its
 * term. Ratis does neither; see {@code docs/adr/0020-a-follower-checks-and-appends-in-one-step.md}. Votes and
 * heartbeats bypass this class, so they never wait for the log's disk. This class is thread-safe.
 */
final class FollowerWriteLock {
    /**
     * The longest wait for the previous write to finish. After this time the leader that sent the request has timed out
     * anyway.
     */
    private static final long MAX_WAIT_MILLIS = SocketRpc.TIMEOUT_MILLIS;

    /** Held from the start of a write until it is on disk. It is a semaphore because another thread releases it. */
    private final Semaphore turn = new Semaphore(1, true);

    private final RaftServer server;

    FollowerWriteLock(RaftServer server) {
        this.server = server;
    }

    /** Passes a leader's request to Ratis. The future completes when the request's data is on disk. */
    interface Write<T> {
        CompletableFuture<T> start() throws IOException;
    }

    /**
     * Starts the write while holding Ratis' monitor, which votes, the election timer and all role changes also need.
     *
     * @param leader the header of the leader's request
     * @throws IOException if the previous write takes too long, or if this node has become a candidate again; the
     *     leader then retries its request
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

    /** Blocks until every write that has started is on disk. */
    void awaitDisk() throws IOException {
        takeTurn();
        turn.release();
    }

    private static boolean mustStepDown(RaftServer.Division division, long leaderTerm) {
        DivisionInfo own = division.getInfo();
        return !own.isFollower() && leaderTerm >= own.getCurrentTerm();
    }

    /**
     * Makes this node step down by passing Ratis an empty heartbeat while holding no lock. A candidate that
     * steps down waits for its election's thread, and that thread may need the monitor.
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
            if (!turn.tryAcquire(MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
                throw new IOException("This node is still writing earlier entries to its disk.");
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The wait for this node's disk was interrupted.");
        }
    }
}
