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

/** What a node's log asks of its peers, and where they ask it. */
final class SocketRpc implements RaftServerRpc {
    /** About so much of the log goes in one request: over a slow link a larger one would time out, and be sent again for ever. */
    static final int PART_BYTES = 512 << 10;

    /** A peer whose disk is slow answers late, and is not lost. */
    static final int TIMEOUT_MILLIS = 3_000;
    /** The last part of a snapshot is answered when all of it is in place. */
    private static final int SNAPSHOT_TIMEOUT_MILLIS = (int) TimeUnit.MINUTES.toMillis(1);

    /** Ratis would send a snapshot again without any pause, for as long as its follower is gone. */
    private static final long SNAPSHOT_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Peers speak several times a second. One that is silent for so long is gone, and comes again if it is not. */
    private static final int LONGEST_SILENCE_MILLIS = (int) TimeUnit.MINUTES.toMillis(1);

    /**
     * A follower that answers when the majority has already done so gets what comes in this time all at once, for one flush of its
     * disk. When one of that majority stalls, it is needed again and gets each entry at once, after this time at most.
     */
    private static final long SPARE_FOLLOWER_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final RaftServer server;
    private final PeerMap peers;
    private final InetSocketAddress address;
    private final PeerListener listener;
    private final PeerRules rules;
    private final FollowerWrites writes;
    private final Map<ByteString, FollowerInfo> followers = new ConcurrentHashMap<>();

    SocketRpc(RaftServer server, SocketSettings settings) throws IOException {
        this.server = server;
        this.peers = settings.peers();
        this.rules = settings.rules();
        this.writes = new FollowerWrites(server);
        this.address = settings.address();
        this.listener = new PeerListener(
                address,
                settings.security(),
                new RpcHandler(server, rules, writes),
                settings.refusals(),
                LONGEST_SILENCE_MILLIS,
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
        listener.open();
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> known) {
        peers.add(known);
    }

    /** A connection that failed is closed by then, and the next request opens another. */
    @Override
    public void handleException(RaftPeerId peer, Exception failure, boolean reconnect) {}

    private RaftNettyServerReplyProto ask(
            ByteString peer, RaftNettyServerRequestProto.Builder request, int timeoutMillis) throws IOException {
        return peers.ask(RaftPeerId.valueOf(peer), request.build(), timeoutMillis);
    }

    private static RaftNettyServerRequestProto.Builder request() {
        return RaftNettyServerRequestProto.newBuilder();
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto entries) throws IOException {
        ByteString peer = entries.getServerRequest().getReplyId();
        AppendEntriesRequestProto part = firstPartOf(entries);
        AppendEntriesReplyProto reply = ask(peer, request().setAppendEntriesRequest(part), TIMEOUT_MILLIS)
                .getAppendEntriesReply();
        if (reply.getResult() == AppendResult.INCONSISTENCY) {
            forgetLostEntries(peer, reply.getNextIndex());
        } else if (isAllOf(entries, part) && isCommitted(entries)) {
            LockSupport.parkNanos(SPARE_FOLLOWER_NANOS);
        }
        return reply;
    }

    /**
     * At least one entry; Ratis goes on where the reply says. Its own limit for a request cannot be lowered, since that is also the
     * largest entry that it reads from its log.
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
        RaftGroupId group =
                RaftGroupId.valueOf(entries.getServerRequest().getRaftGroupId().getId());
        return server.getDivision(group).getRaftLog().getLastCommittedIndex()
                >= entries.getEntriesList().getLast().getIndex();
    }

    /** Ratis never sends again what a follower once had, so in a quiet cluster one that lost its data would stay empty. */
    private void forgetLostEntries(ByteString peer, long nextIndex) {
        FollowerInfo follower = followers.get(peer);
        if (follower != null && nextIndex <= follower.getMatchIndex()) {
            follower.setSnapshotIndex(RaftLog.INVALID_LOG_INDEX);
        }
    }

    /** This node, as the leader, keeps this account of a follower from now on. */
    void leads(FollowerInfo follower) {
        followers.put(follower.getId().toByteString(), follower);
    }

    /**
     * Ratis interrupts these calls at the end of each round. The request goes on all the same: if it were cut off, a peer to which
     * connecting takes longer than a round could never be asked.
     */
    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto vote) throws IOException {
        rules.beforeAskingForVote(vote.getCandidateTerm());
        if (!vote.getPreVote()) {
            // Until a truncation is on the disk, Ratis' flush index is too high, and a leader would count entries that
            // it has not written.
            writes.awaitDisk();
            rules.afterVoting(vote.getCandidateTerm());
        }
        return Detached.call("ticketing-raft-vote", () -> askForVote(vote));
    }

    private RequestVoteReplyProto askForVote(RequestVoteRequestProto vote) throws IOException {
        RequestVoteReplyProto reply = ask(
                        vote.getServerRequest().getReplyId(), request().setRequestVoteRequest(vote), TIMEOUT_MILLIS)
                .getRequestVoteReply();
        if (reply.getShouldShutdown()) {
            rules.toldToLeave();
        }
        return reply;
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto part) throws IOException {
        try {
            return ask(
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
        return ask(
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
