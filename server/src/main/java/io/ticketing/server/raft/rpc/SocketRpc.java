package io.ticketing.server.raft.rpc;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** The Ratis transport. It sends this node's requests to its peers, and listens for theirs. */
final class SocketRpc implements RaftServerRpc {
    /**
     * The approximate maximum size of the entries in one request. Over a slow link a larger request would time out and
     * be resent forever.
     */
    static final int PART_BYTES = 512 << 10;

    /** The request timeout. It is generous because a peer with a slow disk answers late but is still alive. */
    static final int TIMEOUT_MILLIS = 3_000;
    /** This timeout is long because the last chunk is answered only when the whole snapshot has been installed. */
    private static final int SNAPSHOT_TIMEOUT_MILLIS = (int) TimeUnit.MINUTES.toMillis(1);

    /**
     * The pause after a failed snapshot chunk. Ratis would otherwise resend it in a tight loop while the follower is
     * down.
     */
    private static final long SNAPSHOT_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /**
     * The idle timeout of incoming connections. Peers send several messages a second, and one that is merely idle will
     * reconnect.
     */
    private static final int IDLE_TIMEOUT_MILLIS = (int) TimeUnit.MINUTES.toMillis(1);

    /**
     * The pause after an append to a follower that was not needed for the majority. That follower then gets the next
     * entries in one batch, with one disk flush. If a member of the majority stalls, the follower is needed again and
     * gets each entry immediately, after at most this delay.
     */
    private static final long SPARE_FOLLOWER_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final RaftServer server;
    private final PeerMap peers;
    private final InetSocketAddress address;
    private final RpcHandler handler;
    private final RaftPortServer listener;
    private final RpcHooks hooks;
    private final FollowerWriteLock lock;
    private final Map<ByteString, FollowerInfo> followers = new ConcurrentHashMap<>();

    SocketRpc(RaftServer server, SocketSettings settings) throws IOException {
        this.server = server;
        this.peers = settings.peers();
        this.hooks = settings.hooks();
        this.lock = new FollowerWriteLock(server);
        this.address = settings.address();
        this.handler = new RpcHandler(server, hooks, lock);
        this.listener = new RaftPortServer(
                address,
                settings.security(),
                handler,
                settings.refusals(),
                IDLE_TIMEOUT_MILLIS,
                Thread.ofPlatform().daemon().factory());
    }

    @Override
    public RpcType getRpcType() {
        return SocketRpcType.INSTANCE;
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return address;
    }

    @Override
    public void start() throws IOException {
        handler.begin();
        listener.open();
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> known) {
        peers.add(known);
    }

    /** Does nothing, because a failed connection has already been closed and the next request opens a new one. */
    @Override
    public void handleException(RaftPeerId peer, Exception failure, boolean reconnect) {}

    private RaftNettyServerReplyProto send(
            ByteString peer, RaftNettyServerRequestProto.Builder request, int timeoutMillis) throws IOException {
        return peers.send(RaftPeerId.valueOf(peer), request.build(), timeoutMillis);
    }

    /** Waits at least as long as Ratis does, because a slow peer's answer would otherwise never count. */
    private RaftNettyServerReplyProto sendPatiently(
            RaftRpcRequestProto header, RaftNettyServerRequestProto.Builder request) throws IOException {
        int timeoutMillis = divisionOf(header).properties().maxRpcTimeout().toIntExact(TimeUnit.MILLISECONDS);
        return send(header.getReplyId(), request, Math.max(TIMEOUT_MILLIS, timeoutMillis));
    }

    private static RaftNettyServerRequestProto.Builder request() {
        return RaftNettyServerRequestProto.newBuilder();
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto entries) throws IOException {
        ByteString peer = entries.getServerRequest().getReplyId();
        AppendEntriesRequestProto part = firstPartOf(entries);
        AppendEntriesReplyProto reply = sendPatiently(
                        entries.getServerRequest(), request().setAppendEntriesRequest(part))
                .getAppendEntriesReply();
        if (reply.getResult() == AppendResult.INCONSISTENCY) {
            forgetLostEntries(peer, reply.getNextIndex());
        } else if (isAllOf(entries, part) && isCommitted(entries)) {
            LockSupport.parkNanos(SPARE_FOLLOWER_NANOS);
        }
        return reply;
    }

    /**
     * Trims a request to about {@link #PART_BYTES}, keeping at least one entry. Ratis continues from the index in the
     * reply. Ratis' own request limit cannot be lowered, because it also limits the size of an entry that Ratis reads
     * from its log.
     */
    static AppendEntriesRequestProto firstPartOf(AppendEntriesRequestProto request) {
        List<LogEntryProto> entries = request.getEntriesList();
        long bytes = 0;
        for (int count = 0; count < entries.size(); count++) {
            bytes += entries.get(count).getSerializedSize();
            if (count > 0 && bytes > PART_BYTES) {
                return request.toBuilder()
                        .clearEntries()
                        .addAllEntries(entries.subList(0, count))
                        .build();
            }
        }
        return request;
    }

    private static boolean isAllOf(AppendEntriesRequestProto entries, AppendEntriesRequestProto part) {
        return part.getEntriesCount() > 0 && part.getEntriesCount() == entries.getEntriesCount();
    }

    private boolean isCommitted(AppendEntriesRequestProto entries) throws IOException {
        return divisionOf(entries.getServerRequest()).getRaftLog().getLastCommittedIndex()
                >= entries.getEntriesList().getLast().getIndex();
    }

    private RaftServer.Division divisionOf(RaftRpcRequestProto request) throws IOException {
        return server.getDivision(RaftGroupId.valueOf(request.getRaftGroupId().getId()));
    }

    /**
     * Resets the match index of a follower that has lost entries. Ratis never resends entries below the match index, so
     * in an idle cluster a follower that lost its data would stay empty.
     */
    private void forgetLostEntries(ByteString peer, long nextIndex) {
        FollowerInfo follower = followers.get(peer);
        if (follower != null && nextIndex <= follower.getMatchIndex()) {
            follower.setSnapshotIndex(RaftLog.INVALID_LOG_INDEX);
        }
    }

    /** Registers the progress that this node, as leader, tracks for a follower. */
    void registerFollower(FollowerInfo follower) {
        followers.put(follower.getId().toByteString(), follower);
    }

    /**
     * Sends a vote request on a separate thread. Ratis interrupts this call at the end of each election round, but the
     * request must continue. Otherwise a peer that takes longer than one round to connect to could never be asked.
     *
     * <p>The call also ends when this node is no longer a candidate. Ratis does not interrupt it then, and answers the new
     * leader or the other candidate only when the round is over, which a silent peer delays until the round's timeout.
     */
    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto vote) throws IOException {
        RaftServer.Division division = divisionOf(vote.getServerRequest());
        RatisRepairs.preVoteFromTheNextRound(division);
        hooks.beforeAskingForVote(vote.getCandidateTerm());
        if (vote.getPreVote() && !hooks.allowsPreVote(true)) {
            throw new IOException("This node still waits for the result of an election.");
        }
        if (!vote.getPreVote()) {
            // Wait for pending writes. Until a truncation is on disk, Ratis' flush index is too high, and as leader
            // this node would count entries that it has not written.
            lock.awaitDisk();
            hooks.afterVoting(vote.getCandidateTerm());
        }
        return InterruptibleWait.callWhile(
                division.getInfo()::isCandidate, "ticketing-raft-vote", () -> askForVote(vote));
    }

    private RequestVoteReplyProto askForVote(RequestVoteRequestProto vote) throws IOException {
        RaftNettyServerReplyProto answer =
                sendPatiently(vote.getServerRequest(), request().setRequestVoteRequest(vote));
        RequestVoteReplyProto reply = answer.getRequestVoteReply();
        if (reply.getServerReply().getSuccess()) {
            hooks.beforeCountingVote(RaftPeerId.valueOf(vote.getServerRequest().getReplyId()), Attachment.of(answer));
        }
        if (reply.getTerm() > vote.getCandidateTerm()) {
            hooks.learnedOf(reply.getTerm());
        }
        if (reply.getShouldShutdown()) {
            hooks.onShutdownRequested();
        }
        return reply;
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto part) throws IOException {
        try {
            return send(
                            part.getServerRequest().getReplyId(),
                            request().setInstallSnapshotRequest(part),
                            SNAPSHOT_TIMEOUT_MILLIS)
                    .getInstallSnapshotReply();
        } catch (IOException failed) {
            LockSupport.parkNanos(SNAPSHOT_AGAIN_NANOS);
            throw failed;
        }
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto start) throws IOException {
        return send(
                        start.getServerRequest().getReplyId(),
                        request().setStartLeaderElectionRequest(start),
                        TIMEOUT_MILLIS)
                .getStartLeaderElectionReply();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        peers.close();
    }
}
