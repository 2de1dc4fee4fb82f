package io.ticketing.server.raft;

import io.ticketing.file.FileIdentity;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * Follows the log segment that Ratis appends to. Its size says nothing about its entries, because Ratis fills it with
 * zeros in advance. This class is not thread-safe.
 */
final class OpenSegment {
    private static final int CHECKSUM_BYTES = 4;

    private final FileIdentity identity;
    private long nextIndex;

    /** Where the entries that have been seen so far end. */
    private long end = SegmentedRaftLogFormat.getHeaderLength();

    private int lastChecksum;
    private boolean hasSeenEntry;

    OpenSegment(LogSegmentFile file) throws IOException {
        this.identity = FileIdentity.of(file.path());
        this.nextIndex = file.first();
    }

    Path path() {
        return identity.path();
    }

    boolean isInPlace() throws IOException {
        return identity.isInPlace();
    }

    /**
     * Returns whether the file still ends as it did at the last call, and has the entries from there up to this flushed
     * one. It reads only that part of the file.
     */
    boolean reaches(long flushedIndex) throws IOException {
        if (!hasSeenEntry && flushedIndex < nextIndex) {
            return true;
        }
        try (FileChannel file = FileChannel.open(path())) {
            long start = end - CHECKSUM_BYTES;
            CodedInputStream in = CodedInputStream.newInstance(Channels.newInputStream(file.position(start)));
            if (in.readRawLittleEndian32() != lastChecksum && hasSeenEntry) {
                return false;
            }
            while (nextIndex <= flushedIndex) {
                int length = in.readRawVarint32();
                if (length == 0) {
                    return false;
                }
                in.skipRawBytes(length);
                lastChecksum = in.readRawLittleEndian32();
                hasSeenEntry = true;
                end = start + in.getTotalBytesRead();
                nextIndex++;
            }
            return true;
        } catch (InvalidProtocolBufferException cutShort) {
            return false;
        }
    }
}
