package io.ticketing.recording;

import java.nio.ByteBuffer;

/**
 * The first bytes of a recording.
 *
 * @param startNanos by the recorder's monotonic clock
 * @param startWallMillis the same instant by its wall clock
 */
public record RecordingHeader(long startNanos, long startWallMillis) {
    /** The version that {@link #bytes} writes. {@link RecordingFormat} has the later versions. */
    public static final int VERSION = 1;
    /** "TCKTREC" and a line end. */
    public static final long MAGIC = 0x5443_4B54_5245_430AL;

    public static final int BYTES = 3 * Long.BYTES + 2 * Integer.BYTES;

    /** Returns the header of a file in format 1. */
    public byte[] bytes() {
        return bytes(VERSION);
    }

    byte[] bytes(int version) {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES)
                .putLong(MAGIC)
                .putInt(version)
                .putLong(startNanos)
                .putLong(startWallMillis);
        return bytes.putInt(Block.checksum(bytes.duplicate().flip())).array();
    }
}
