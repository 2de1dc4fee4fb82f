package io.ticketing.server.raft;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A segment file of the Raft log, which the node validates before Ratis opens it. Ratis silently skips the rest of a
 * segment if an entry's length is corrupt, and fails on a half-written last entry in a preallocated file.
 *
 * @param first the index of the first entry
 * @param last the index of the last entry, or empty if the segment is still open
 */
record LogSegmentFile(Path path, long first, OptionalLong last) {
    private static final Logger LOG = LoggerFactory.getLogger(LogSegmentFile.class);
    private static final Pattern CLOSED = Pattern.compile("log_(\\d+)-(\\d+)");
    private static final Pattern OPEN = Pattern.compile("log_inprogress_(\\d+)");

    /** Parses the file name. Returns empty if the file is not a log segment. */
    static Optional<LogSegmentFile> of(Path path) {
        String name = String.valueOf(path.getFileName());
        Matcher closed = CLOSED.matcher(name);
        if (closed.matches()) {
            long last = Long.parseLong(closed.group(2));
            return Optional.of(new LogSegmentFile(path, Long.parseLong(closed.group(1)), OptionalLong.of(last)));
        }
        Matcher open = OPEN.matcher(name);
        return open.matches()
                ? Optional.of(new LogSegmentFile(path, Long.parseLong(open.group(1)), OptionalLong.empty()))
                : Optional.empty();
    }

    /**
     * Validates the whole file and truncates a torn last entry. That is safe because an entry is acknowledged only
     * after it is completely on disk.
     *
     * @param neededIndex the entries up to this index are known to have been complete, so none of them is torn
     * @return the index of the last entry, or {@code first - 1} if there is none
     * @throws CorruptDataException if an entry is corrupt
     */
    long check(long neededIndex) throws IOException {
        Intact intact = intactPart(neededIndex);
        if (intact.tornAt().isPresent()) {
            cut(intact.tornAt().getAsInt());
        }
        if (last.isEmpty()) {
            flush();
        }
        return intact.lastIndex();
    }

    /** Validates the file without changing it, and returns the index of its last complete entry. */
    long lastCompleteIndex() throws IOException {
        return intactPart(-1).lastIndex();
    }

    private record Intact(long lastIndex, OptionalInt tornAt) {}

    /**
     * Flushes the segment. After a kill the last entry may be only in the page cache, but Ratis assumes that everything
     * it can read is on disk.
     */
    private void flush() throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    /** Returns the segment's complete entries. The file must have been validated first. */
    List<LogEntryProto> entries() throws IOException {
        byte[] bytes = Files.readAllBytes(path);
        SegmentEntries frames = new SegmentEntries(bytes);
        List<LogEntryProto> entries = new ArrayList<>();
        int at = SegmentedRaftLogFormat.getHeaderLength();
        for (int end; at < bytes.length && (end = frames.endOf(at)) != SegmentEntries.NONE; at = end) {
            entries.add(LogEntryProto.parseDelimitedFrom(new ByteArrayInputStream(bytes, at, bytes.length - at)));
        }
        return entries;
    }

    private Intact intactPart(long neededIndex) throws IOException {
        byte[] bytes = Files.readAllBytes(path);
        int at = SegmentedRaftLogFormat.getHeaderLength();
        int begun = SegmentedRaftLogFormat.matchHeader(bytes, 0, Math.min(at, bytes.length));
        SegmentEntries frames = new SegmentEntries(bytes);
        if (begun != at) {
            return empty(frames, begun);
        }
        long index = first - 1;
        for (int end; at < bytes.length && (end = frames.endOf(at)) != SegmentEntries.NONE; at = end) {
            index++;
        }
        if (frames.isUnwrittenFrom(at)) {
            return new Intact(counted(index), OptionalInt.empty());
        }
        if (last.isPresent() || index < neededIndex || !frames.isTorn(at)) {
            throw new CorruptDataException(path, "is damaged: entry " + (index + 1) + " at byte " + at + " is corrupt");
        }
        return new Intact(index, OptionalInt.of(at));
    }

    /** Accepts a new segment whose header was not completely written, provided that nothing follows the header. */
    private Intact empty(SegmentEntries frames, int begun) throws CorruptDataException {
        if (!frames.isUnwrittenFrom(begun)) {
            throw new CorruptDataException(path, "is damaged: it does not start with a valid log header");
        }
        return new Intact(counted(first - 1), OptionalInt.empty());
    }

    private void cut(int at) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
            channel.truncate(at);
        }
        LOG.warn(
                "{} ended in an incomplete entry, as happens after a power failure. The file was truncated at byte"
                        + " {}. No acknowledged request depends on that entry.",
                path,
                at);
    }

    private long counted(long index) throws CorruptDataException {
        if (last.isPresent() && last.getAsLong() != index) {
            throw new CorruptDataException(
                    path,
                    "is damaged: it ends after entry " + index
                            + ", which is not the last entry that its name promises");
        }
        return index;
    }
}
