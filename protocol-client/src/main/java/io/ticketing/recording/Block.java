package io.ticketing.recording;

import io.ticketing.problem.ProblemException;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * A block (a run of entries with one checksum) of a recording file in format 1, as version 0.1.0 released it.
 * {@link SignalBlock} and {@link RecordingFormat} handle all formats. The constants and the checksum here apply to all
 * formats.
 *
 * @param isWhole whether the block repeats the whole state, so that a reader can start with it
 * @param wallMillis the recorder's wall clock at {@code lastNanos}, in milliseconds since 1970
 */
public record Block(boolean isWhole, long firstNanos, long lastNanos, long wallMillis, List<RecordedSignal> entries) {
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

    /** Creates a block from at least one entry, in the order of their times. */
    public static Block of(boolean isWhole, long wallMillis, List<RecordedSignal> entries) {
        return new Block(
                isWhole,
                entries.get(0).atNanos(),
                entries.get(entries.size() - 1).atNanos(),
                wallMillis,
                List.copyOf(entries));
    }

    /** Returns the block as a file in format 1 stores it. */
    public byte[] bytes() throws IOException {
        return new BlockFrame(isWhole, firstNanos, lastNanos, wallMillis, entries.size()).wrap(stream -> {
            SignalOut out = new SignalOut(new DataOutputStream(stream));
            for (RecordedSignal entry : entries) {
                out.entry(entry);
            }
        });
    }

    /**
     * Reads the body of a block in format 1, whose checksum the caller has verified.
     *
     * @param shiftNanos is added to all monotonic instants
     * @throws ProblemException if the entries inflate to more than 4,096 MiB
     * @throws IOException if the body is malformed
     */
    public static Block read(byte[] body, long shiftNanos) throws IOException {
        BlockFrame frame = BlockFrame.read(body, shiftNanos);
        List<RecordedSignal> entries = new ArrayList<>();
        try (DataInputStream stream = new DataInputStream(BlockFrame.entries(body))) {
            SignalIn in = new SignalIn(stream, shiftNanos);
            for (int i = 0; i < frame.entryCount(); i++) {
                entries.add(in.entry());
            }
        } catch (IndexOutOfBoundsException | IllegalArgumentException invalid) {
            throw new IOException("Entry " + entries.size() + " has an invalid value.", invalid);
        }
        return new Block(frame.isWhole(), frame.firstNanos(), frame.lastNanos(), frame.wallMillis(), entries);
    }

    /** Returns the CRC32C of the buffer's remaining bytes, and consumes them. */
    public static int checksum(ByteBuffer body) {
        CRC32C sum = new CRC32C();
        sum.update(body);
        return (int) sum.getValue();
    }
}
