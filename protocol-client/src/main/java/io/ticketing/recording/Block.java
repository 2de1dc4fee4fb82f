package io.ticketing.recording;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** The layout of a block in a recording file of any format. A block is a run of entries with one checksum. */
public final class Block {
    /** The first bytes of each block. A reader searches for them to find the next block after damage. */
    public static final long MARK = 0x8E54_4B42_4C4F_434BL;
    /** The size of what precedes a block's body: the 8 marker bytes, the length of the body, and its checksum. */
    public static final int HEAD_BYTES = Long.BYTES + 2 * Integer.BYTES;
    /**
     * The size of the uncompressed start of a block's body: the {@code isWhole} flag, the three instants, and the
     * number of entries.
     */
    public static final int BODY_HEAD_BYTES = 1 + 3 * Long.BYTES + Integer.BYTES;
    /** The maximum size of a block's body. A reader treats a longer body as damaged. */
    public static final int MAX_BODY_BYTES = 256 * 1024 * 1024;

    private Block() {}

    /** Returns the CRC32C of the buffer's remaining bytes, and consumes them. */
    public static int checksum(ByteBuffer body) {
        CRC32C sum = new CRC32C();
        sum.update(body);
        return (int) sum.getValue();
    }
}
