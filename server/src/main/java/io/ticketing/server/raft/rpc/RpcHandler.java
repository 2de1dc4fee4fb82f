package io.ticketing.server.raft.rpc;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyExceptionReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** Handles the requests of other nodes and of admin clients. This class is thread-safe. */
final class RpcHandler {
    private final RaftServer server;
    private final RpcHooks hooks;
    private final AppendEntriesHandler entries;
    private final InstallSnapshotHandler handler;
    private final ElectionPause pause;

    RpcHandler(RaftServer server, RpcHooks hooks, FollowerWriteLock lock) {
        this.entries = new AppendEntriesHandler(server, lock);
        this.pause = new ElectionPause(hooks);
        this.handler = new InstallSnapshotHandler(server, lock, hooks, pause);
        this.hooks = hooks;
        this.server = server;
    }

    /** Call it when Ratis has started, before the first request. */
    void begin() throws IOException {
        for (RaftGroupId group : server.getGroupIds()) {
            pause.begin(server.getDivision(group));
        }
    }

    /**
     * Handles a request. The future always completes with a reply, never exceptionally. For an append it completes on
     * another thread, when the entries are on disk.
     */
    CompletableFuture<RaftNettyServerReplyProto> handle(RaftNettyServerRequestProto request) {
        try {
            return replyTo(request).exceptionally(RpcHandler::failed);
        } catch (IOException | RuntimeException failure) {
            return CompletableFuture.completedFuture(failed(failure));
        }
    }

    /**
     * Reports that a connection that carried a leader's entries or heartbeats has closed. See
     * {@link RpcHooks#leaderDisconnected}.
     */
    void leaderDisconnected() {
        hooks.leaderDisconnected();
    }

    private CompletableFuture<RaftNettyServerReplyProto> replyTo(RaftNettyServerRequestProto request)
            throws IOException {
        return switch (request.getRaftNettyServerRequestCase()) {
            case APPENDENTRIESREQUEST -> append(request.getAppendEntriesRequest());
            case REQUESTVOTEREQUEST -> CompletableFuture.completedFuture(vote(request.getRequestVoteRequest()));
            case INSTALLSNAPSHOTREQUEST -> install(request.getInstallSnapshotRequest());
            case STARTLEADERELECTIONREQUEST ->
                CompletableFuture.completedFuture(startElection(request.getStartLeaderElectionRequest()));
            case GROUPINFOREQUEST ->
                server.getGroupInfoAsync(ClientProtoUtils.toGroupInfoRequest(request.getGroupInfoRequest()))
                        .thenApply(ClientProtoUtils::toGroupInfoReplyProto)
                        .thenApply(group -> new NodeInfo(group, hooks.report()).asReply());
            case SETCONFIGURATIONREQUEST ->
                server.setConfigurationAsync(
                                ClientProtoUtils.toSetConfigurationRequest(request.getSetConfigurationRequest()))
                        .thenApply(RpcHandler::ofClient);
            case TRANSFERLEADERSHIPREQUEST ->
                hooks.transferLeadership(
                                ClientProtoUtils.toTransferLeadershipRequest(request.getTransferLeadershipRequest()))
                        .thenApply(RpcHandler::ofClient);
            default -> throw new IOException("This kind of request is not supported between nodes.");
        };
    }

    private CompletableFuture<RaftNettyServerReplyProto> append(AppendEntriesRequestProto request) throws IOException {
        checkAddressee(request.getServerRequest());
        hooks.beforeFollowing(request.getLeaderTerm());
        hooks.heardFrom(RaftPeerId.valueOf(request.getServerRequest().getRequestorId()));
        RaftServer.Division division = divisionOf(request.getServerRequest());
        try {
            return entries.append(division, request).thenApply(reply -> acknowledged(request, reply));
        } finally {
            pause.update(division);
        }
    }

    private RaftNettyServerReplyProto acknowledged(AppendEntriesRequestProto request, AppendEntriesReplyProto reply) {
        try {
            if (reply.getResult() == AppendResult.SUCCESS) {
                hooks.beforeAcknowledging(request);
            }
            return reply().setAppendEntriesReply(reply).build();
        } catch (IOException notYet) {
            return failed(notYet);
        }
    }

    private RaftNettyServerReplyProto vote(RequestVoteRequestProto request) throws IOException {
        checkAddressee(request.getServerRequest());
        hooks.beforeVoting(request.getCandidateTerm());
        RequestVoteReplyProto reply;
        try {
            reply = server.requestVote(request);
        } finally {
            pause.update(divisionOf(request.getServerRequest()));
        }
        if (reply.getServerReply().getSuccess() && !request.getPreVote()) {
            hooks.afterVoting(request.getCandidateTerm());
        }
        if (request.getPreVote() && !hooks.allowsPreVote(false)) {
            // A pre-vote binds nobody, so it can be withdrawn. The candidate still learns this node's term.
            reply = reply.toBuilder()
                    .setServerReply(reply.getServerReply().toBuilder().setSuccess(false))
                    .build();
        }
        return Attachment.added(reply().setRequestVoteReply(reply), hooks.grantAges());
    }

    private CompletableFuture<RaftNettyServerReplyProto> install(InstallSnapshotRequestProto request)
            throws IOException {
        checkAddressee(request.getServerRequest());
        hooks.beforeFollowing(request.getLeaderTerm());
        return handler.install(divisionOf(request.getServerRequest()), request)
                .thenApply(reply -> reply().setInstallSnapshotReply(reply).build());
    }

    /**
     * Returns Ratis' server for the Raft group that the request names. It throws for a request from another cluster,
     * whose terms mean nothing here.
     */
    private RaftServer.Division divisionOf(RaftRpcRequestProto request) throws IOException {
        return server.getDivision(RaftGroupId.valueOf(request.getRaftGroupId().getId()));
    }

    private RaftNettyServerReplyProto startElection(StartLeaderElectionRequestProto request) throws IOException {
        checkAddressee(request.getServerRequest());
        hooks.beforeVoting(request.getLeaderLastEntry().getTerm());
        return reply().setStartLeaderElectionReply(server.startLeaderElection(request))
                .build();
    }

    /**
     * Rejects a request that is meant for another node. Ratis would answer it, so with a wrong address one node could
     * count twice in a majority.
     */
    private void checkAddressee(RaftRpcRequestProto request) throws IOException {
        RaftPeerId self = divisionOf(request).getId();
        if (!request.getReplyId().equals(self.toByteString())) {
            throw new IOException(
                    "This is node " + self + ", not " + request.getReplyId().toStringUtf8() + ".");
        }
    }

    private static RaftNettyServerReplyProto.Builder reply() {
        return RaftNettyServerReplyProto.newBuilder();
    }

    private static RaftNettyServerReplyProto ofClient(RaftClientReply reply) {
        return reply().setRaftClientReply(ClientProtoUtils.toRaftClientReplyProto(reply))
                .build();
    }

    /** Encodes a failure as text, so that no node has to deserialize another node's Java objects. */
    private static RaftNettyServerReplyProto failed(Throwable failure) {
        return reply().setExceptionReply(RaftNettyExceptionReplyProto.newBuilder()
                        .setException(ByteString.copyFromUtf8(failure.toString())))
                .build();
    }
}
