package io.ticketing.server.raft;

import io.ticketing.server.raft.RaftStatus.Follower;
import io.ticketing.server.raft.RaftStatus.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntToLongFunction;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;

/** Reads this node's Raft state from Ratis. No method blocks. */
final class StatusReader {
    private final RaftServer.Division division;

    StatusReader(RaftServer.Division division) {
        this.division = division;
    }

    /**
     * Returns the node's role and progress.
     *
     * @param silenceMillis returns for a slot how long that node is known to have been silent, whoever led
     */
    RaftStatus read(IntToLongFunction silenceMillis) {
        DivisionInfo info = division.getInfo();
        Role role = roleOf(info);
        return new RaftStatus(
                role,
                info.getCurrentTerm(),
                Math.max(0, commitIndex()),
                role == Role.LEADER ? followers(silenceMillis) : List.of());
    }

    RaftLogStatistics logStatistics() {
        RaftLog log = division.getRaftLog();
        TermIndex last = log.getLastEntryTermIndex();
        return new RaftLogStatistics(
                last == null ? 0 : Math.max(0, last.getIndex() - log.getStartIndex() + 1), snapshotMillis());
    }

    /** Returns when the newest snapshot was written, or empty if there is none or its file has just been replaced. */
    private OptionalLong snapshotMillis() {
        SnapshotInfo latest = division.getStateMachine().getLatestSnapshot();
        if (latest == null || latest.getFiles().isEmpty()) {
            return OptionalLong.empty();
        }
        long millis = latest.getFiles().getFirst().getPath().toFile().lastModified();
        return millis == 0 ? OptionalLong.empty() : OptionalLong.of(millis);
    }

    /** Returns the members that this node knows of, by slot. */
    Map<Integer, RaftPeer> members() {
        return RaftPeers.bySlot(division.getRaftConf().getAllPeers());
    }

    /** Returns the slots of the members other than this node. */
    List<Integer> otherMembers() {
        int own = RaftPeers.slotOf(division.getId());
        return members().keySet().stream().filter(slot -> slot != own).toList();
    }

    /**
     * Returns whether the newest configuration omits this node, even if the old one still applies during a joint
     * configuration.
     */
    boolean isLeftOut() {
        return division.getRaftConf().getCurrentPeers().stream()
                .noneMatch(peer -> peer.getId().equals(division.getId()));
    }

    boolean hasData() {
        return division.getRaftLog().getNextIndex() > 0;
    }

    /**
     * Returns the term and index of the last log entry, flushed or not, or else those of the snapshot. The index is -1
     * if neither exists.
     */
    TermIndex lastEntry() {
        return Optional.ofNullable(division.getRaftLog().getLastEntryTermIndex())
                .or(() -> Optional.ofNullable(division.getStateMachine().getLatestSnapshot())
                        .map(SnapshotInfo::getTermIndex))
                .orElse(TermIndex.INITIAL_VALUE);
    }

    /** Returns the index of the oldest entry that has not been purged, or -1 if there is none. */
    long firstIndex() {
        return division.getRaftLog().getStartIndex();
    }

    /** Returns the index up to which the log is on disk. */
    long flushIndex() {
        return division.getRaftLog().getFlushIndex();
    }

    long term() {
        return division.getInfo().getCurrentTerm();
    }

    /** Returns the term that is stored on disk. */
    long storedTerm() {
        try {
            return division.getRaftStorage().getMetadataFile().getMetadata().getTerm();
        } catch (IOException impossibleOnceOpen) {
            throw new UncheckedIOException(impossibleOnceOpen);
        }
    }

    /** Returns the commit index, or -1 if nothing has been committed. */
    long commitIndex() {
        return division.getRaftLog().getLastCommittedIndex();
    }

    /**
     * Returns whether the node starts elections when it hears from no leader. A node that waits to be added does not.
     */
    boolean takesPartInElections() {
        return division.getInfo().getLifeCycleState() == LifeCycle.State.RUNNING && !isLeftOut();
    }

    int leaderSlot() {
        DivisionInfo info = division.getInfo();
        return RaftPeers.slotOf(info.isAlive() ? info.getLeaderId() : null);
    }

    boolean isAlive() {
        return division.getInfo().isAlive();
    }

    boolean isFollower() {
        DivisionInfo info = division.getInfo();
        return info.isAlive() && info.isFollower();
    }

    boolean isCandidate() {
        return roleOf(division.getInfo()) == Role.CANDIDATE;
    }

    boolean isReadyLeader() {
        DivisionInfo info = division.getInfo();
        return info.isAlive() && info.isLeader() && info.isLeaderReady();
    }

    private static Role roleOf(DivisionInfo info) {
        return info.isAlive() ? roleOf(info.getCurrentRole()) : Role.STOPPED;
    }

    static Role roleOf(RaftPeerRole role) {
        return switch (role) {
            case LEADER -> Role.LEADER;
            case CANDIDATE -> Role.CANDIDATE;
            default -> Role.FOLLOWER;
        };
    }

    private List<Follower> followers(IntToLongFunction silenceMillis) {
        Map<Integer, Long> commits = commitsBySlot();
        RoleInfoProto role = division.getInfo().getRoleInfoProto();
        List<Follower> followers = new ArrayList<>();
        for (ServerRpcProto contact : role.getLeaderInfo().getFollowerInfoList()) {
            int slot = slotOf(contact.getId().getId());
            long sinceMillis = contact.getLastRpcElapsedTimeMs();
            // Until a follower answers, Ratis pretends that it did so one election timeout before this node's election.
            boolean hasAnswered = sinceMillis <= role.getRoleElapsedTimeMs();
            followers.add(new Follower(
                    slot,
                    commits.getOrDefault(slot, 0L),
                    hasAnswered ? sinceMillis : Math.max(sinceMillis, silenceMillis.applyAsLong(slot))));
        }
        return followers;
    }

    private Map<Integer, Long> commitsBySlot() {
        Map<Integer, Long> commits = new HashMap<>();
        for (CommitInfoProto commit : division.getCommitInfos()) {
            commits.put(slotOf(commit.getServer().getId()), Math.max(0, commit.getCommitIndex()));
        }
        return commits;
    }

    private static int slotOf(ByteString id) {
        return RaftPeers.slotOf(RaftPeerId.valueOf(id));
    }
}
