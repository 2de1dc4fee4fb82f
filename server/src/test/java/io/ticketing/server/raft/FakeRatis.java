package io.ticketing.server.raft;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.ticketing.server.config.ClusterTiming;
import io.ticketing.server.replica.Replica;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import org.apache.ratis.util.ProtoUtils;

/** A fake Ratis follower that accepts and records every request without writing anything. */
final class FakeRatis {
    static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(1, 2));
    static final RaftPeerId ID = RaftPeers.idOf(1);
    static final long TERM = 2;
    static final long LAST_INDEX = 7;
    static final RaftRpcRequestProto TO_IT = RaftRpcRequestProto.newBuilder()
            .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(GROUP))
            .setRequestorId(RaftPeers.idOf(0).toByteString())
            .setReplyId(ID.toByteString())
            .build();

    private static final RequestVoteReplyProto GRANTED = RequestVoteReplyProto.newBuilder()
            .setServerReply(RaftRpcReplyProto.newBuilder().setSuccess(true))
            .build();

    /** The messages that reached Ratis, in order. */
    final List<Object> received = new ArrayList<>();

    final RaftServer.Division division = fake(
            RaftServer.Division.class,
            Map.of(
                    "getId",
                    _ -> ID,
                    "getInfo",
                    _ -> fake(
                            DivisionInfo.class,
                            Map.of(
                                    "getCurrentTerm",
                                    _ -> TERM,
                                    "isFollower",
                                    _ -> true,
                                    "getCurrentRole",
                                    _ -> RaftPeerRole.FOLLOWER,
                                    "isAlive",
                                    _ -> true,
                                    "getLeaderId",
                                    _ -> RaftPeers.idOf(0))),
                    "getRaftLog",
                    _ -> log(),
                    "getRaftConf",
                    _ -> fake(RaftConfiguration.class, Map.of("getLogEntryIndex", _ -> 0L)),
                    "getRaftStorage",
                    _ -> storage()));

    final RaftServer server = fake(
            RaftServer.class,
            Map.of(
                    "getDivision",
                    this::divisionOf,
                    "appendEntriesAsync",
                    agreeing(completedFuture(AppendEntriesReplyProto.getDefaultInstance())),
                    "requestVote",
                    agreeing(GRANTED),
                    "installSnapshot",
                    agreeing(InstallSnapshotReplyProto.getDefaultInstance()),
                    "startLeaderElection",
                    agreeing(StartLeaderElectionReplyProto.getDefaultInstance()),
                    "getGroupInfoAsync",
                    FakeRatis::refuse,
                    "setConfigurationAsync",
                    FakeRatis::refuse));

    /**
     * Returns the safety checks on votes and appends for a node that has these files and uses this fake as its Raft
     * server.
     */
    RaftSafetyRules rules(NodeFiles files) throws IOException {
        Files.writeString(files.termCeiling(), "1000\n");
        RaftSafetyRules rules = new RaftSafetyRules(
                files,
                new DiskMonitor(files, () -> Long.MAX_VALUE, () -> 0),
                new StorageGuard(files.directory(), files, _ -> {}),
                new LeaderSilences(0),
                new ElectionTimeouts(new ClusterTiming(100, 300, 600)),
                new Replica(),
                () -> 0);
        rules.begin(
                new StatusReader(division),
                _ -> false,
                () -> {},
                _ -> CompletableFuture.failedFuture(new IOException("This fake transfers nothing.")));
        return rules;
    }

    interface Answer {
        Object to(Object[] arguments) throws IOException;
    }

    private RaftServer.Division divisionOf(Object[] group) throws IOException {
        if (!GROUP.equals(group[0])) {
            throw new GroupMismatchException("Another cluster.");
        }
        return division;
    }

    private Answer agreeing(Object reply) {
        return request -> {
            received.add(request[0]);
            return reply;
        };
    }

    private static Object refuse(Object[] request) throws IOException {
        throw new IOException("Not done: " + request[0]);
    }

    private static RaftLog log() {
        return fake(
                RaftLog.class,
                Map.of(
                        "contains",
                        _ -> false,
                        "getNextIndex",
                        _ -> LAST_INDEX + 1,
                        "getFlushIndex",
                        _ -> LAST_INDEX,
                        "getLastCommittedIndex",
                        _ -> LAST_INDEX));
    }

    private static RaftStorage storage() {
        RaftStorageMetadataFile file =
                fake(RaftStorageMetadataFile.class, Map.of("getMetadata", _ -> RaftStorageMetadata.valueOf(TERM, ID)));
        return fake(RaftStorage.class, Map.of("getMetadataFile", _ -> file));
    }

    static <T> T fake(Class<T> type, Map<String, Answer> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (_, method, arguments) -> Objects.requireNonNull(answers.get(method.getName()), method.getName())
                        .to(arguments)));
    }
}
