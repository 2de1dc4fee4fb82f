package io.ticketing.recording;

import io.ticketing.recording.proto.Entry;
import io.ticketing.recording.proto.IncidentNotes;
import io.ticketing.recording.proto.RecordedJournal;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * A block without a signal: the notes that end the recording of a saved incident, or a part of the server's journal. It has
 * one entry, in format 2.
 */
public final class NotesBlock {

    private NotesBlock() {}

    /**
     * Returns the block as a file stores it.
     *
     * @param atNanos the end of the recording, by its monotonic clock
     * @param wallMillis the same instant by the recorder's wall clock
     */
    public static byte[] encode(IncidentNotes notes, long atNanos, long wallMillis) throws IOException {
        return encode(Entry.newBuilder().setNotes(notes).build(), atNanos, wallMillis);
    }

    /** Returns the block of a part of the journal, at an instant that is not before the blocks that precede it. */
    public static byte[] encode(RecordedJournal journal, long atNanos, long wallMillis) throws IOException {
        return encode(Entry.newBuilder().setJournal(journal).build(), atNanos, wallMillis);
    }

    private static byte[] encode(Entry entry, long atNanos, long wallMillis) throws IOException {
        return new BlockFrame(false, atNanos, atNanos, wallMillis, 1).wrap(entry::writeDelimitedTo);
    }

    /** Returns the notes in the body of a block of format 2, or empty if it is another block. */
    public static Optional<IncidentNotes> decode(byte[] body) throws IOException {
        return onlyEntryOf(body).filter(Entry::hasNotes).map(Entry::getNotes);
    }

    /** Like {@link #decode}, for a part of the journal. */
    public static Optional<RecordedJournal> decodeJournal(byte[] body) throws IOException {
        return onlyEntryOf(body).filter(Entry::hasJournal).map(Entry::getJournal);
    }

    private static Optional<Entry> onlyEntryOf(byte[] body) throws IOException {
        BlockFrame frame = BlockFrame.read(body, 0);
        if (frame.entryCount() != 1) {
            return Optional.empty();
        }
        try (InputStream entries = BlockFrame.entries(body)) {
            return Optional.ofNullable(Entry.parseDelimitedFrom(entries));
        }
    }
}
