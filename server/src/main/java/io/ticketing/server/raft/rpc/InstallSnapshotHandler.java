package io.ticketing.server.raft.rpc;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Passes the chunks of a leader's snapshot to Ratis, and makes late or duplicate chunks safe. This class is
 * thread-safe.
 */
final class InstallSnapshotHandler {
    private final RaftServer server;
    private final FollowerWriteLock lock;
    private final RpcHooks hooks;
    private final ElectionPause pause;

    /**
     * The id of the next snapshot chunk to accept, or null if the previous chunk was not accepted. It is guarded by
     * {@link FollowerWriteLock}.
     */
    private @Nullable ChunkId expected;

    private record ChunkId(String transfer, int index) {}

    InstallSnapshotHandler(RaftServer server, FollowerWriteLock lock, RpcHooks hooks, ElectionPause pause) {
        this.server = server;
        this.lock = lock;
        this.hooks = hooks;
        this.pause = pause;
    }

    /**
     * Installs one chunk.
     *
     * @throws IOException if the chunk is out of order or cannot be written; the leader then restarts the transfer
     */
    CompletableFuture<InstallSnapshotReplyProto> install(
            RaftServer.Division division, InstallSnapshotRequestProto request) throws IOException {
        return lock.run(division, request.getServerRequest(), request.getLeaderTerm(), () -> {
            try {
                return CompletableFuture.completedFuture(receive(division, request));
            } finally {
                // The timer may have run out during the write, and then only waits for the monitor.
                pause.update(division);
            }
        });
    }

    private InstallSnapshotReplyProto receive(RaftServer.Division division, InstallSnapshotRequestProto request)
            throws IOException {
        if (request.getLeaderTerm() < division.getInfo().getCurrentTerm()) {
            return server.installSnapshot(withoutMembers(request));
        }
        SnapshotChunkProto part = request.getSnapshotChunk();
        checkOrder(part);
        expected = null;
        if (part.getRequestIndex() == 0) {
            hooks.beforeReceivingSnapshot();
        }
        InstallSnapshotReplyProto reply =
                server.installSnapshot(isOvertaken(division, request) ? withoutMembers(request) : request);
        if (reply.getServerReply().getSuccess()) {
            expected = new ChunkId(part.getRequestId(), part.getRequestIndex() + 1);
        }
        return reply;
    }

    /**
     * Rejects an out-of-order chunk before Ratis sees it. Ratis would reject it too, but would count the request as
     * unfinished forever and never start an election again.
     */
    private void checkOrder(SnapshotChunkProto part) throws IOException {
        if (part.getRequestIndex() != 0 && !new ChunkId(part.getRequestId(), part.getRequestIndex()).equals(expected)) {
            throw new IOException("Part " + part.getRequestIndex() + " of a snapshot has arrived out of order.");
        }
    }

    /** Returns whether this node has already committed everything in the snapshot and knows a later configuration. */
    private static boolean isOvertaken(RaftServer.Division division, InstallSnapshotRequestProto request) {
        return division.getRaftLog().getLastCommittedIndex()
                        >= request.getSnapshotChunk().getTermIndex().getIndex()
                && division.getRaftConf().getLogEntryIndex()
                        > request.getLastRaftConfigurationLogEntryProto().getIndex();
    }

    /**
     * Removes the cluster's configuration from a snapshot chunk, because Ratis adopts the configuration even from a
     * chunk that it rejects.
     */
    private static InstallSnapshotRequestProto withoutMembers(InstallSnapshotRequestProto request) {
        return request.toBuilder().clearLastRaftConfigurationLogEntryProto().build();
    }
}
