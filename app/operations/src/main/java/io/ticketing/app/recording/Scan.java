package io.ticketing.app.recording;

import io.ticketing.app.words.AppProblem;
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
record Scan(RecordingFormat format, RecordingHeader header, List<Place> blocks, List<Flaw> flaws) {
    private static final int SEARCH_BYTES = 64 * 1024;
    private static final long JUMP_MILLIS = 2_000;
    private static final long NANOS_PER_MILLI = 1_000_000L;

    /** The position and header fields of a valid block. */
    record Place(
            long bodyOffset,
            int bodyBytes,
            int checksum,
            boolean isWhole,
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

    static Scan of(FileChannel file, Path path) throws IOException {
        ByteBuffer head = head(file, path);
        RecordingFormat format = format(head.getInt(), path);
        RecordingHeader header = header(head, path);
        List<Place> blocks = new ArrayList<>();
        List<Flaw> flaws = new ArrayList<>();
        long at = RecordingHeader.BYTES;
        while (at < file.size()) {
            Place place = place(file, at);
            if (place == null) {
                long next = nextSound(file, at + 1);
                flaws.add(
                        next == file.size()
                                ? new Flaw.Cut(seconds(header, blocks), next - at)
                                : new Flaw.Damaged(at, next - at));
                at = next;
            } else {
                blocks.add(place);
                at = place.end();
            }
        }
        addJumps(blocks, header, flaws);
        return new Scan(format, header, List.copyOf(blocks), List.copyOf(flaws));
    }

    private static long seconds(RecordingHeader header, List<Place> blocks) {
        return blocks.isEmpty()
                ? 0
                : TimeUnit.NANOSECONDS.toSeconds(blocks.getLast().lastNanos() - header.startNanos());
    }

    /** Returns the bytes of the header, positioned after the magic number. */
    private static ByteBuffer head(FileChannel file, Path path) throws IOException {
        if (file.size() < RecordingHeader.BYTES) {
            throw new NoRecording(AppProblem.of("recording.short", path));
        }
        ByteBuffer head = ByteBuffer.allocate(RecordingHeader.BYTES);
        readFully(file, head, 0);
        if (head.getLong() != RecordingHeader.MAGIC) {
            throw new NoRecording(AppProblem.of("recording.other", path));
        }
        return head;
    }

    private static RecordingFormat format(int version, Path path) throws NoRecording {
        return RecordingFormat.of(version)
                .orElseThrow(() -> new NoRecording(
                        AppProblem.of("recording.version", path, version, RecordingFormat.CURRENT.version())));
    }

    private static RecordingHeader header(ByteBuffer head, Path path) throws NoRecording {
        RecordingHeader header = new RecordingHeader(head.getLong(), head.getLong());
        int sum = head.getInt();
        if (Block.checksum(head.duplicate().flip().limit(RecordingHeader.BYTES - Integer.BYTES)) != sum) {
            throw new NoRecording(AppProblem.of("recording.damaged", path));
        }
        return header;
    }

    /** Returns the block that starts at this offset, or null if no valid block starts there. */
    private static @Nullable Place place(FileChannel file, long at) throws IOException {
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

    private static @Nullable Place checked(FileChannel file, long bodyAt, int length, int sum) throws IOException {
        ByteBuffer body = ByteBuffer.allocate(length);
        readFully(file, body, bodyAt);
        if (Block.checksum(body.duplicate()) != sum) {
            return null;
        }
        return new Place(bodyAt, length, sum, body.get() != 0, body.getLong(), body.getLong(), body.getLong());
    }

    /** Returns the offset of the next valid block, or the file's size if there is none. */
    private static long nextSound(FileChannel file, long from) throws IOException {
        for (long start = from; start < file.size(); start += SEARCH_BYTES) {
            int bytes = (int) Math.min(SEARCH_BYTES + Long.BYTES - 1L, file.size() - start);
            ByteBuffer window = ByteBuffer.allocate(bytes);
            readFully(file, window, start);
            for (int i = 0; i + Long.BYTES <= bytes; i++) {
                if (window.getLong(i) == Block.MARK && place(file, start + i) != null) {
                    return start + i;
                }
            }
        }
        return file.size();
    }

    private static void addJumps(List<Place> blocks, RecordingHeader header, List<Flaw> flaws) {
        long offset = header.startWallMillis() - header.startNanos() / NANOS_PER_MILLI;
        for (Place block : blocks) {
            long now = block.wallMillis() - block.lastNanos() / NANOS_PER_MILLI;
            if (Math.abs(now - offset) > JUMP_MILLIS) {
                flaws.add(new Flaw.ClockSet((now - offset) / 1_000));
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
