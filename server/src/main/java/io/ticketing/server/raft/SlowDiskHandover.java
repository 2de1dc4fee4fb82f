package io.ticketing.server.raft;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Decides when a leader with a slow disk hands over its leadership. This class is not thread-safe. */
final class SlowDiskHandover {
    /** Nodes measure and report at different moments, so one can seem faster for a while when all disks change together. */
    private static final long LEAD_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final long recentMillis;
    private OptionalLong dueNanos = OptionalLong.empty();
    private OptionalLong triedNanos = OptionalLong.empty();

    /**
     * Creates the policy.
     *
     * @param recentMillis how recently a successor must have answered the leader
     */
    SlowDiskHandover(long recentMillis) {
        this.recentMillis = recentMillis;
    }

    /** Returns the slot of the node to hand over to now, if any. Call it several times a second. */
    Optional<Integer> successor(RaftStatus own, DiskState disk, ClusterStatus others, long nowNanos) {
        Optional<Integer> faster = SuccessorSelector.withFasterDisk(own, disk, others, recentMillis);
        if (faster.isEmpty()) {
            dueNanos = OptionalLong.empty();
            return faster;
        }
        dueNanos = OptionalLong.of(dueNanos.orElse(nowNanos + LEAD_NANOS));
        boolean hasJustTried = triedNanos.isPresent() && nowNanos - triedNanos.getAsLong() < RETRY_NANOS;
        if (!disk.isSlow() || nowNanos - dueNanos.getAsLong() < 0 || hasJustTried) {
            return Optional.empty();
        }
        triedNanos = OptionalLong.of(nowNanos);
        return faster;
    }
}
