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

/** Builds the Ratis configuration. Settings that do not appear here keep Ratis' defaults. */
final class RaftSettings {
    /**
     * This many log entries are kept after a snapshot, because sending them to a slightly lagging follower is cheaper
     * than sending the snapshot.
     */
    private static final long KEPT_ENTRIES = 1_000;

    private static final SizeInBytes SEGMENT = SizeInBytes.valueOf("8MB");
    /**
     * The space that is preallocated in a log segment. It is small because each new leader starts a new segment, and
     * clients wait while every node preallocates that segment.
     */
    private static final SizeInBytes ALLOCATED_AHEAD = SizeInBytes.valueOf("512KB");

    /**
     * The snapshot chunk size. During a transfer, only the replies to chunks show the leader that the follower is
     * alive. Over a slow link, a larger chunk would cost the leader its majority, and the transfer would restart in the
     * next term.
     */
    private static final SizeInBytes SNAPSHOT_CHUNK = SizeInBytes.valueOf("128KB");

    private static final TimeDuration NEVER = TimeDuration.valueOf(365, TimeUnit.DAYS);

    /** No proposal is ever repeated, so a cached reply would only be more for the garbage collector to copy. */
    private static final TimeDuration RETRY_CACHE_EXPIRY = millis(1);

    /** The leader gives up adding a node that has been silent for this long. */
    private static final TimeDuration STAGING_TIMEOUT = TimeDuration.valueOf(10, TimeUnit.SECONDS);

    private RaftSettings() {}

    static RaftProperties of(ClusterConfig cluster) {
        RaftProperties properties = new RaftProperties();
        storageAndTransport(cluster, properties);
        timing(cluster.timing(), properties);
        log(properties);
        snapshots(properties);
        if (cluster.isSingleServer()) {
            singleServer(properties);
        }
        return properties;
    }

    /** Returns the Ratis storage directory inside the node's data directory. */
    static Path directoryOf(ClusterConfig cluster) {
        return cluster.dataDirectory().resolve("raft");
    }

    private static void storageAndTransport(ClusterConfig cluster, RaftProperties properties) {
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(directoryOf(cluster).toFile()));
        RaftConfigKeys.Rpc.setType(properties, SocketRpcType.INSTANCE);
    }

    private static void timing(ClusterTiming timing, RaftProperties properties) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(timing.electionTimeoutMinMillis()));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(timing.electionTimeoutMaxMillis()));
        // Ratis would step down after any pause of the process that lasts this long, and so drop all waiters from their
        // queues. Only the loss of the majority is a reason for that.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, NEVER);
        // Ratis must not shut down after a long pause. A machine that slept or a paused process is only late, not
        // broken.
        RaftServerConfigKeys.setCloseThreshold(properties, NEVER);
        RaftServerConfigKeys.setStagingTimeout(properties, STAGING_TIMEOUT);
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, RETRY_CACHE_EXPIRY);
    }

    private static void singleServer(RaftProperties properties) {
        RaftConfigKeys.Rpc.setType(properties, NoPeersRpcType.INSTANCE);
        // A single server starts its first election quickly, because there is no other leader to wait for.
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, millis(10));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, millis(20));
    }

    private static void log(RaftProperties properties) {
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SEGMENT);
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, ALLOCATED_AHEAD);
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // If this setting were on, Ratis would append on another thread, outside the monitor that FollowerWriteLock
        // holds around the append.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        // With this setting off, Ratis waits for the state machine after its own flush, which AfterWrite relies on.
        RaftServerConfigKeys.Log.StateMachineData.setSync(properties, false);
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, millis(0));
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, true);
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SNAPSHOT_CHUNK);
    }

    private static void snapshots(RaftProperties properties) {
        // The automatic trigger is only for the snapshot at shutdown. SnapshotPolicy decides on all other snapshots.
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
