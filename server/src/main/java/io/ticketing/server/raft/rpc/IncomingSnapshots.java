package io.ticketing.server.raft.rpc;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/** Hands the parts of a leader's snapshot to Ratis, and keeps those that arrive late or twice from doing harm. Thread-safe. */
final class IncomingSnapshots {
    private final RaftServer server;
    private final FollowerWrites writes;
    private final PeerRules rules;

    /** Null unless the latest part was accepted. Only the thread whose turn it is to write uses it. */
    private @Nullable Part expected;

    private record Part(String transfer, int index) {}

    IncomingSnapshots(RaftServer server, FollowerWrites writes, PeerRules rules) {
        this.server = server;
        this.writes = writes;
        this.rules = rules;
    }

    /** @throws IOException if the part is out of order or cannot be written; the leader then starts the transfer again */
    CompletableFuture<InstallSnapshotReplyProto> install(
            RaftServer.Division division, InstallSnapshotRequestProto request) throws IOException {
        return writes.run(
                division,
                request.getServerRequest(),
                request.getLeaderTerm(),
                () -> CompletableFuture.completedFuture(receive(division, request)));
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
            rules.beforeReceivingSnapshot();
        }
        InstallSnapshotReplyProto reply =
                server.installSnapshot(isOvertaken(division, request) ? withoutMembers(request) : request);
        if (reply.getServerReply().getSuccess()) {
            expected = new Part(part.getRequestId(), part.getRequestIndex() + 1);
        }
        return reply;
    }

    /** Ratis refuses such a part too, but then counts it as unfinished for ever, and so never stands for election again. */
    private void checkOrder(SnapshotChunkProto part) throws IOException {
        if (part.getRequestIndex() != 0 && !new Part(part.getRequestId(), part.getRequestIndex()).equals(expected)) {
            throw new IOException("Part " + part.getRequestIndex() + " of a snapshot has arrived out of order.");
        }
    }

    /** Whether this node has all that the snapshot holds, and knows of a later change of members. */
    private static boolean isOvertaken(RaftServer.Division division, InstallSnapshotRequestProto request) {
        return division.getRaftLog().getLastCommittedIndex()
                        >= request.getSnapshotChunk().getTermIndex().getIndex()
                && division.getRaftConf().getLogEntryIndex()
                        > request.getLastRaftConfigurationLogEntryProto().getIndex();
    }

    /** Ratis adopts the list of members in any part, even in one that it refuses. */
    private static InstallSnapshotRequestProto withoutMembers(InstallSnapshotRequestProto request) {
        return request.toBuilder().clearLastRaftConfigurationLogEntryProto().build();
    }
}
