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
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file of the log on the disk. Ratis passes over the rest of a file when an entry's length is damaged, and stops at a last entry
 * that was half written where the file was laid out ahead; so this node looks at its files first.
 *
 * @param first the index of its first entry
 * @param last the index of its last one, or empty if entries were still added to it
 */
record LogSegmentFile(Path path, long first, OptionalLong last) {
    private static final Logger LOG = LoggerFactory.getLogger(LogSegmentFile.class);
    private static final Pattern CLOSED = Pattern.compile("log_(\\d+)-(\\d+)");
    private static final Pattern OPEN = Pattern.compile("log_inprogress_(\\d+)");

    /** By its name; empty if it is another kind of file. */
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
     * Reads all of it, and cuts a last entry that was never written to its end. Such a one was not answered for: an entry counts
     * once it is on the disk.
     *
     * @return the index of the last entry; one less than the first if there is none
     * @throws DamagedData if an entry is not what was written
     */
    long check() throws IOException {
        byte[] bytes = Files.readAllBytes(path);
        int header = SegmentedRaftLogFormat.getHeaderLength();
        int begun = SegmentedRaftLogFormat.matchHeader(bytes, 0, Math.min(header, bytes.length));
        SegmentEntries frames = new SegmentEntries(bytes);
        long lastIndex = begun == header ? check(frames, bytes.length, header) : empty(frames, begun);
        if (last.isEmpty()) {
            flush();
        }
        return lastIndex;
    }

    /** After a kill the last entry may be only in the system's cache, while Ratis takes all that it can read for flushed. */
    private void flush() throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    /** Its entries, once it has passed {@link #check}. */
    List<LogEntryProto> entries() throws IOException {
        byte[] bytes = Files.readAllBytes(path);
        SegmentEntries frames = new SegmentEntries(bytes);
        List<LogEntryProto> entries = new ArrayList<>();
        for (int at = SegmentedRaftLogFormat.getHeaderLength(); !frames.isUnwrittenFrom(at); at = frames.endOf(at)) {
            entries.add(LogEntryProto.parseDelimitedFrom(new ByteArrayInputStream(bytes, at, bytes.length - at)));
        }
        return entries;
    }

    /** The header of a file that was just begun may not be there either. */
    private long empty(SegmentEntries frames, int begun) throws DamagedData {
        if (!frames.isUnwrittenFrom(begun)) {
            throw new DamagedData(path, "is damaged: it does not begin as a file of the log does");
        }
        return counted(first - 1);
    }

    private long check(SegmentEntries frames, int length, int header) throws IOException {
        int at = header;
        long index = first - 1;
        while (at < length) {
            int end = frames.endOf(at);
            if (end == SegmentEntries.NONE) {
                break;
            }
            at = end;
            index++;
        }
        if (!frames.isUnwrittenFrom(at)) {
            cut(frames, at, index + 1);
        }
        return counted(index);
    }

    private void cut(SegmentEntries frames, int at, long index) throws IOException {
        if (last.isPresent() || !frames.isTorn(at)) {
            throw new DamagedData(path, "is damaged: entry " + index + " at byte " + at + " is not what was written");
        }
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
            channel.truncate(at);
        }
        LOG.warn(
                "{} ended in an entry that was not written to its end, as when the power fails; it is cut at byte {}."
                        + " Nobody had an answer that relies on it.",
                path,
                at);
    }

    private long counted(long index) throws DamagedData {
        if (last.isPresent() && last.getAsLong() != index) {
            throw new DamagedData(path, "is damaged: it ends after entry " + index + ", and not after its last");
        }
        return index;
    }
}
