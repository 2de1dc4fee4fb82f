package io.ticketing.server.raft;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Parses the bytes of a Ratis log segment. Each entry consists of its length, its data, and a checksum over both. Zeros
 * fill the rest of the file. The caller must not modify the bytes.
 */
final class SegmentEntries {
    /** The result of {@link #endOf} if there is no valid entry. */
    static final int NONE = -1;

    private static final int CHECKSUM_BYTES = 4;
    private static final int SECTOR_BYTES = 512;
    private static final int MAX_VARINT_SHIFT = 28;
    /** Every entry starts with its term, a protobuf field with this tag. */
    private static final byte FIRST_TAG = 8;

    private final byte[] bytes;

    SegmentEntries(byte[] bytes) {
        this.bytes = bytes;
    }

    /**
     * Returns the end offset of the entry at {@code start}, or {@link #NONE} if it is incomplete or its checksum is
     * wrong.
     */
    int endOf(int start) {
        long end = claimedEnd(start);
        if (end > bytes.length) {
            return NONE;
        }
        int checksumAt = (int) end - CHECKSUM_BYTES;
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, start, checksumAt - start);
        return (int) checksum.getValue() == ByteBuffer.wrap(bytes).getInt(checksumAt) ? (int) end : NONE;
    }

    /**
     * Returns the end offset according to the entry's length field, or {@link Long#MAX_VALUE} if that field is
     * unreadable.
     */
    private long claimedEnd(int start) {
        long length = 0;
        for (int at = start, shift = 0; at < bytes.length && shift <= MAX_VARINT_SHIFT; at++, shift += 7) {
            length |= (bytes[at] & 0x7FL) << shift;
            if (bytes[at] >= 0) {
                return at + 1 + length + CHECKSUM_BYTES;
            }
        }
        return Long.MAX_VALUE;
    }

    /** Returns whether the file contains only zeros from this offset on. */
    boolean isUnwrittenFrom(int start) {
        return isUnwritten(start, bytes.length);
    }

    private boolean isUnwritten(int start, int end) {
        for (int at = start; at < end; at++) {
            if (bytes[at] != 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns whether the entry at {@code start} is a torn write with no valid entry after it. Either its end or one of
     * its sectors is missing, since a disk that loses power may have written the sectors in any order.
     */
    boolean isTorn(int start) {
        long end = claimedEnd(start);
        boolean endIsMissing = bytes[start] != 0 && (end > bytes.length || isUnwrittenFrom((int) end - 1));
        return (endIsMissing || lacksASector(start, end)) && !hasEntryAfter(start);
    }

    private boolean lacksASector(int start, long end) {
        int from = start;
        while (from < Math.min(end, bytes.length)) {
            int to = (from / SECTOR_BYTES + 1) * SECTOR_BYTES;
            if (to <= bytes.length && isUnwritten(from, to)) {
                return true;
            }
            from = to;
        }
        return false;
    }

    private boolean hasEntryAfter(int start) {
        for (int at = start + 1; at < bytes.length; at++) {
            if (mayBegin(at) && endOf(at) != NONE) {
                return true;
            }
        }
        return false;
    }

    /** Cheaply rules out most offsets at which no entry starts, to avoid computing their checksums. */
    private boolean mayBegin(int start) {
        int at = start;
        while (at < bytes.length && bytes[at] < 0) {
            at++;
        }
        return bytes[start] != 0 && at + 1 < bytes.length && bytes[at + 1] == FIRST_TAG;
    }
}
