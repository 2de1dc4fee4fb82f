package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors a node's disk and keeps a filler file on it to reserve space. If something else fills the disk, that file is
 * deleted so that the cluster can still elect leaders and grant locks for a while. Only one thread calls
 * {@link #measure}; the other methods are thread-safe.
 */
final class DiskMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(DiskMonitor.class);
    private static final int RESERVE_BYTES = 4 << 20;

    /**
     * When the disk has fewer free bytes than this, the filler file that reserves space is deleted. A new leader needs
     * half of this amount for its first log segment.
     */
    private static final long NEEDED_BYTES = 1L << 20;

    private static final byte[] BLOCK = new byte[4_096];

    private final NodeFiles files;
    private final LongSupplier usableBytes;
    private final LongSupplier nanoTime;
    private volatile FlushTimes flushes = FlushTimes.NONE;
    private volatile long freeBytes;
    private volatile Optional<String> failure = Optional.empty();

    /**
     * Creates a monitor.
     *
     * @param usableBytes returns the free space on the disk
     */
    DiskMonitor(NodeFiles files, LongSupplier usableBytes, LongSupplier nanoTime) {
        this.files = files;
        this.usableBytes = usableBytes;
        this.nanoTime = nanoTime;
        this.freeBytes = usableBytes.getAsLong();
    }

    /**
     * Creates or deletes the filler file that reserves disk space, depending on the free space. It also flushes a test
     * block, so that the flush latency is known even on an idle node. A hung disk can block any of these steps, so each
     * counts as a running flush while it lasts.
     *
     * @param mayWrite checks the data directory first
     */
    void measure(BooleanSupplier mayWrite) {
        flushes = flushes.begun(nanoTime.getAsLong());
        try {
            if (mayWrite.getAsBoolean()) {
                adjustReserve();
                flush();
                failure = Optional.empty();
            }
        } catch (IOException failed) {
            failure = Optional.of(LogOpenErrors.rootMessage(failed));
        } finally {
            flushes = flushes.ended(nanoTime.getAsLong());
        }
    }

    private void flush() throws IOException {
        flushes = flushes.begun(nanoTime.getAsLong());
        try (FileChannel probe =
                FileChannel.open(files.flushProbe(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            Channels.newOutputStream(probe).write(BLOCK);
            probe.force(false);
        }
    }

    private void adjustReserve() throws IOException {
        freeBytes = usableBytes.getAsLong();
        if (freeBytes < NEEDED_BYTES) {
            useReserve();
        } else if (freeBytes > 2L * RESERVE_BYTES && !Files.exists(files.reserve())) {
            // Use random bytes, because zeros would take no space on a compressing file system.
            byte[] filling = new byte[RESERVE_BYTES];
            new SplittableRandom(0).nextBytes(filling);
            WholeFile.write(files.reserve(), out -> out.write(filling));
        }
    }

    private void useReserve() throws IOException {
        if (Files.deleteIfExists(files.reserve())) {
            LOG.warn(
                    "The disk of {} is full, and the server is using its reserved space. Free up disk space"
                            + " immediately.",
                    files.directory());
        }
    }

    /**
     * Checks that a new file can be written.
     *
     * @throws IOException if it cannot, for lack of disk space or file descriptors
     */
    synchronized void checkWritable() throws IOException {
        if (usableBytes.getAsLong() < NEEDED_BYTES) {
            useReserve();
        }
        try {
            Files.write(files.roomProbe(), BLOCK);
        } finally {
            Files.deleteIfExists(files.roomProbe());
        }
    }

    DiskState state() {
        FlushTimes times = flushes;
        long nowNanos = nanoTime.getAsLong();
        return new DiskState(times.flushNanos(nowNanos), times.isSlow(nowNanos), freeBytes, failure);
    }
}
