package io.ticketing.server.raft;

import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.ClusterTiming;
import io.ticketing.server.raft.rpc.NoPeersRpcType;
import io.ticketing.server.raft.rpc.SocketRpcType;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** What Ratis is told. Settings that are not here stand at its defaults. */
final class RaftSettings {
    /** So many entries stay for followers that are a little behind, which is cheaper than a snapshot to them. */
    private static final long KEPT_ENTRIES = 1_000;

    private static final SizeInBytes SEGMENT = SizeInBytes.valueOf("8MB");
    /** Each new leader begins a new segment, and its clients wait while so much is written to it on every node. */
    private static final SizeInBytes ALLOCATED_AHEAD = SizeInBytes.valueOf("512KB");

    /**
     * Only the reply to a part tells the leader that its follower is there: over a slow link a larger one would cost it its majority,
     * and in the next term the snapshot would begin anew.
     */
    private static final SizeInBytes SNAPSHOT_PART = SizeInBytes.valueOf("128KB");

    private static final TimeDuration NEVER = TimeDuration.valueOf(365, TimeUnit.DAYS);
    private static final TimeDuration RETRIES_KNOWN_FOR = TimeDuration.valueOf(5, TimeUnit.SECONDS);

    /** After this the leader gives up adding a node. */
    private static final TimeDuration NEW_MEMBER_SILENT_FOR = TimeDuration.valueOf(10, TimeUnit.SECONDS);

    private RaftSettings() {}

    static RaftProperties of(ClusterConfig cluster) {
        RaftProperties properties = new RaftProperties();
        place(cluster, properties);
        timing(cluster.timing(), properties);
        log(properties);
        snapshots(properties);
        if (cluster.isSingleServer()) {
            singleServer(properties);
        }
        return properties;
    }

    /** Where the log of a node lies within its data directory. */
    static Path directoryOf(ClusterConfig cluster) {
        return cluster.dataDirectory().resolve("raft");
    }

    private static void place(ClusterConfig cluster, RaftProperties properties) {
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(directoryOf(cluster).toFile()));
        RaftConfigKeys.Rpc.setType(properties, SocketRpcType.INSTANCE);
    }

    private static void timing(ClusterTiming timing, RaftProperties properties) {
        TimeDuration min = millis(timing.electionTimeoutMinMillis());
        TimeDuration max = millis(timing.electionTimeoutMaxMillis());
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, min);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, max);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, min);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, max);
        // A leader that hears of no majority for so long says so to its clients, who may find the next one.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
                properties, millis(2L * timing.electionTimeoutMaxMillis()));
        // A machine that slept, or a paused process, is late and not broken.
        RaftServerConfigKeys.setCloseThreshold(properties, NEVER);
        RaftServerConfigKeys.setStagingTimeout(properties, NEW_MEMBER_SILENT_FOR);
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, RETRIES_KNOWN_FOR);
    }

    private static void singleServer(RaftProperties properties) {
        RaftConfigKeys.Rpc.setType(properties, NoPeersRpcType.INSTANCE);
        // There is no other leader to wait for at the start.
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, millis(10));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, millis(20));
        // Ratis steps down after a longer pause of the process, which would cost all waiters their places.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, NEVER);
    }

    private static void log(RaftProperties properties) {
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SEGMENT);
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, ALLOCATED_AHEAD);
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // With this on, Ratis appends on another thread, outside the monitor that FollowerWrites holds around the
        // append.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, millis(0));
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, true);
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SNAPSHOT_PART);
    }

    private static void snapshots(RaftProperties properties) {
        // For the one at a stop alone: the others are for SnapshotSchedule to tell.
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, Long.MAX_VALUE);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, 2);
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(properties, KEPT_ENTRIES);
    }

    private static TimeDuration millis(long millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }
}
