package io.ticketing.app.operations.recording;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.ProblemException;
import io.ticketing.recording.Block;
import io.ticketing.recording.RecordingFormat;
import io.ticketing.recording.RecordingHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The result of scanning a recording file: the positions of its valid blocks, and its defects. */
record RecordingIndex(
        RecordingFormat format, RecordingHeader header, List<BlockLocation> blocks, List<RecordingDefect> defects) {
    private static final int SEARCH_BYTES = 64 * 1024;
    private static final long JUMP_MILLIS = 2_000;
    private static final long NANOS_PER_MILLI = 1_000_000L;

    /** The position and header fields of a valid block. */
    record BlockLocation(
            long bodyOffset,
            int bodyBytes,
            int checksum,
            boolean isFullState,
            long firstNanos,
            long lastNanos,
            long wallMillis) {
        long begin() {
            return bodyOffset - Block.HEAD_BYTES;
        }

        long end() {
            return bodyOffset + bodyBytes;
        }
    }

    static RecordingIndex of(FileChannel file, Path path) throws IOException {
        ByteBuffer head = readHeaderBytes(file, path);
        RecordingFormat format = format(head.getInt(), path);
        RecordingHeader header = header(head, path);
        List<BlockLocation> blocks = new ArrayList<>();
        List<RecordingDefect> flaws = new ArrayList<>();
        long at = RecordingHeader.BYTES;
        while (at < file.size()) {
            BlockLocation location = blockAt(file, at);
            if (location == null) {
                long next = nextValidBlock(file, at + 1);
                flaws.add(
                        next == file.size()
                                ? new RecordingDefect.TruncatedEnd(seconds(header, blocks), next - at)
                                : new RecordingDefect.Damaged(at, next - at));
                at = next;
            } else {
                blocks.add(location);
                at = location.end();
            }
        }
        addJumps(blocks, header, flaws);
        return new RecordingIndex(format, header, List.copyOf(blocks), List.copyOf(flaws));
    }

    private static long seconds(RecordingHeader header, List<BlockLocation> blocks) {
        return blocks.isEmpty()
                ? 0
                : TimeUnit.NANOSECONDS.toSeconds(blocks.getLast().lastNanos() - header.startNanos());
    }

    /** Returns the bytes of the header, positioned after the magic number. */
    private static ByteBuffer readHeaderBytes(FileChannel file, Path path) throws IOException {
        if (file.size() < RecordingHeader.BYTES) {
            throw new InvalidRecordingException(AppProblem.of("recording.short", path));
        }
        ByteBuffer head = ByteBuffer.allocate(RecordingHeader.BYTES);
        readFully(file, head, 0);
        if (head.getLong() != RecordingHeader.MAGIC) {
            throw new InvalidRecordingException(AppProblem.of("recording.other", path));
        }
        return head;
    }

    private static RecordingFormat format(int version, Path path) throws InvalidRecordingException {
        return RecordingFormat.of(version)
                .orElseThrow(() -> new InvalidRecordingException(
                        AppProblem.of("recording.version", path, version, RecordingFormat.CURRENT.version())));
    }

    private static RecordingHeader header(ByteBuffer head, Path path) throws InvalidRecordingException {
        RecordingHeader header = new RecordingHeader(head.getLong(), head.getLong());
        int sum = head.getInt();
        if (Block.checksum(head.duplicate().flip().limit(RecordingHeader.BYTES - Integer.BYTES)) != sum) {
            throw new InvalidRecordingException(AppProblem.of("recording.damaged", path));
        }
        return header;
    }

    /** Returns the block that starts at this offset, or null if no valid block starts there. */
    private static @Nullable BlockLocation blockAt(FileChannel file, long at) throws IOException {
        if (file.size() - at < Block.HEAD_BYTES + Block.BODY_HEAD_BYTES) {
            return null;
        }
        ByteBuffer head = ByteBuffer.allocate(Block.HEAD_BYTES);
        readFully(file, head, at);
        boolean isMarked = head.getLong() == Block.MARK;
        int length = head.getInt();
        long bodyAt = at + Block.HEAD_BYTES;
        boolean isThere =
                length >= Block.BODY_HEAD_BYTES && length <= Block.MAX_BODY_BYTES && length <= file.size() - bodyAt;
        return isMarked && isThere ? checked(file, bodyAt, length, head.getInt()) : null;
    }

    private static @Nullable BlockLocation checked(FileChannel file, long bodyAt, int length, int sum)
            throws IOException {
        ByteBuffer body = ByteBuffer.allocate(length);
        readFully(file, body, bodyAt);
        if (Block.checksum(body.duplicate()) != sum) {
            return null;
        }
        return new BlockLocation(bodyAt, length, sum, body.get() != 0, body.getLong(), body.getLong(), body.getLong());
    }

    /** Returns the offset of the next valid block, or the file's size if there is none. */
    private static long nextValidBlock(FileChannel file, long from) throws IOException {
        for (long start = from; start < file.size(); start += SEARCH_BYTES) {
            int bytes = (int) Math.min(SEARCH_BYTES + Long.BYTES - 1L, file.size() - start);
            ByteBuffer window = ByteBuffer.allocate(bytes);
            readFully(file, window, start);
            for (int i = 0; i + Long.BYTES <= bytes; i++) {
                if (window.getLong(i) == Block.MARK && blockAt(file, start + i) != null) {
                    return start + i;
                }
            }
        }
        return file.size();
    }

    private static void addJumps(List<BlockLocation> blocks, RecordingHeader header, List<RecordingDefect> defects) {
        long offset = header.startWallMillis() - header.startNanos() / NANOS_PER_MILLI;
        for (BlockLocation block : blocks) {
            long now = block.wallMillis() - block.lastNanos() / NANOS_PER_MILLI;
            if (Math.abs(now - offset) > JUMP_MILLIS) {
                defects.add(new RecordingDefect.ClockJumped((now - offset) / 1_000));
                offset = now;
            }
        }
    }

    static void readFully(FileChannel file, ByteBuffer into, long from) throws IOException {
        while (into.hasRemaining()) {
            if (file.read(into, from + into.position()) < 0) {
                throw new ProblemException(AppProblem.of("recording.shorter"));
            }
        }
        into.flip();
    }
}
