package io.ticketing.recording;

import io.ticketing.recording.proto.Entry;
import io.ticketing.recording.proto.IncidentNotes;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** The block that ends the recording of a saved incident. It is in format 2, and earlier versions skip its one entry. */
public final class NotesBlock {

    private NotesBlock() {}

    /**
     * Returns the block as a file stores it.
     *
     * @param atNanos the end of the recording, by its monotonic clock
     * @param wallMillis the same instant by the recorder's wall clock
     */
    public static byte[] encode(IncidentNotes notes, long atNanos, long wallMillis) throws IOException {
        return new BlockFrame(false, atNanos, atNanos, wallMillis, 1)
                .wrap(Entry.newBuilder().setNotes(notes).build()::writeDelimitedTo);
    }

    /** Returns the notes in the body of a block of format 2, or empty if it is another block. */
    public static Optional<IncidentNotes> decode(byte[] body) throws IOException {
        BlockFrame frame = BlockFrame.read(body, 0);
        if (frame.entryCount() != 1) {
            return Optional.empty();
        }
        try (InputStream entries = BlockFrame.entries(body)) {
            return Optional.ofNullable(Entry.parseDelimitedFrom(entries))
                    .filter(Entry::hasNotes)
                    .map(Entry::getNotes);
        }
    }
}
