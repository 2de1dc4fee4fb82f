package io.ticketing.server.raft;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The entries in a file of the log as Ratis writes them: each its length, its bytes, and a checksum over both; zeros follow the
 * last one up to the end of the file. Immutable, as long as nobody changes the bytes.
 */
final class SegmentEntries {
    /** No entry stands there whole. */
    static final int NONE = -1;

    private static final int CHECKSUM_BYTES = 4;
    private static final int SECTOR_BYTES = 512;
    private static final int LONGEST_VARINT_BITS = 28;
    /** Every entry begins with its term, a protobuf field of this tag. */
    private static final byte FIRST_TAG = 8;

    private final byte[] bytes;

    SegmentEntries(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Where the entry that begins here ends, with its checksum right; or {@link #NONE}. */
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

    /** Where it would end by its length, far beyond the file if that cannot be read. */
    private long claimedEnd(int start) {
        long length = 0;
        for (int at = start, shift = 0; at < bytes.length && shift <= LONGEST_VARINT_BITS; at++, shift += 7) {
            length |= (bytes[at] & 0x7FL) << shift;
            if (bytes[at] >= 0) {
                return at + 1 + length + CHECKSUM_BYTES;
            }
        }
        return Long.MAX_VALUE;
    }

    /** Whether nothing was written from here on. */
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
     * Whether what begins here was never written whole, and no whole entry comes after it. Either its end is missing, or one of its
     * sectors is: a disk that loses power may have written them in any order.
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

    /** Saves the checksums of nearly all places where none begins. */
    private boolean mayBegin(int start) {
        int at = start;
        while (at < bytes.length && bytes[at] < 0) {
            at++;
        }
        return bytes[start] != 0 && at + 1 < bytes.length && bytes[at + 1] == FIRST_TAG;
    }
}
