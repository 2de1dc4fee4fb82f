package io.ticketing.server.raft;

import io.ticketing.observer.proto.DiskFigures;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The state of a node's disk.
 *
 * @param flushNanos the duration of the last flush, or of the running flush if that has already taken longer
 * @param isSlow whether flushes have been slow for a few seconds
 * @param failure the system's error message if the last flush failed
 */
public record DiskState(long flushNanos, boolean isSlow, long freeBytes, Optional<String> failure) {
    /** Returns what observers learn of the disk. */
    public DiskFigures figures() {
        return DiskFigures.newBuilder()
                .setFlushMillis(TimeUnit.NANOSECONDS.toMillis(flushNanos))
                .setSlow(isSlow)
                .setFreeBytes(freeBytes)
                .setFailure(failure.orElse(""))
                .build();
    }
}
