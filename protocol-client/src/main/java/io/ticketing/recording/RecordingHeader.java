package io.ticketing.recording;

import java.nio.ByteBuffer;

/**
 * The first bytes of a recording.
 *
 * @param startNanos by the recorder's monotonic clock
 * @param startWallMillis the same instant by its wall clock
 */
public record RecordingHeader(long startNanos, long startWallMillis) {
    /** Of the format; another one is not read. */
    public static final int VERSION = 1;
    /** "TCKTREC" and a line end. */
    public static final long MAGIC = 0x5443_4B54_5245_430AL;

    public static final int BYTES = 3 * Long.BYTES + 2 * Integer.BYTES;

    /** As it stands in the file. */
    public byte[] bytes() {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES)
                .putLong(MAGIC)
                .putInt(VERSION)
                .putLong(startNanos)
                .putLong(startWallMillis);
        return bytes.putInt(Block.checksum(bytes.duplicate().flip())).array();
    }
}
