package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How a node's disk does, and the room that is kept in reserve on it, so that the cluster can still elect and grant for a while when
 * something else has filled it. {@link #measure} is called by one thread, all else by any.
 */
final class Disk {
    /** With less than this free the operator is warned. */
    static final long LOW_BYTES = 64L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(Disk.class);
    private static final int RESERVE_BYTES = 4 << 20;

    /** A new leader needs half of it for its first file of the log. */
    private static final long NEEDED_BYTES = 1L << 20;

    private static final byte[] BLOCK = new byte[4_096];

    private final NodeFiles files;
    private final LongSupplier usableBytes;
    private final LongSupplier nanoTime;
    private volatile FlushTimes flushes = FlushTimes.NONE;
    private volatile long freeBytes;
    private volatile Optional<String> failure = Optional.empty();

    /** @param usableBytes asks the system how much is free */
    Disk(NodeFiles files, LongSupplier usableBytes, LongSupplier nanoTime) {
        this.files = files;
        this.usableBytes = usableBytes;
        this.nanoTime = nanoTime;
        this.freeBytes = usableBytes.getAsLong();
    }

    /** Flushes a block of its own, so that the time is known of a quiet node too. */
    void measure() {
        try {
            adjustReserve();
            flush();
            failure = Optional.empty();
        } catch (IOException failed) {
            failure = Optional.of(OpeningFailure.rootOf(failed));
        }
    }

    private void flush() throws IOException {
        flushes = flushes.begun(nanoTime.getAsLong());
        try (FileChannel probe =
                FileChannel.open(files.flushProbe(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            Channels.newOutputStream(probe).write(BLOCK);
            probe.force(false);
        } finally {
            flushes = flushes.ended(nanoTime.getAsLong());
        }
    }

    private void adjustReserve() throws IOException {
        freeBytes = usableBytes.getAsLong();
        if (freeBytes < NEEDED_BYTES) {
            useReserve();
        } else if (freeBytes > 2L * RESERVE_BYTES && !Files.exists(files.reserve())) {
            // Zeros would take no room on a disk that compresses.
            byte[] filling = new byte[RESERVE_BYTES];
            new SplittableRandom(0).nextBytes(filling);
            WholeFile.write(files.reserve(), out -> out.write(filling));
        }
    }

    private void useReserve() throws IOException {
        if (Files.deleteIfExists(files.reserve())) {
            LOG.warn("The disk of {} is full; the server now uses its reserve. Make room at once.", files.directory());
        }
    }

    /** @throws IOException if no new file can be written just now: for lack of room, or of file handles */
    synchronized void checkRoom() throws IOException {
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
