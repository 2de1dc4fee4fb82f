package io.ticketing.recording;

import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * A stretch of a recording: its own mark, length and checksum, so that damage costs no more than one of them.
 *
 * @param isWhole whether it begins with all that was known, so that reading may begin here
 * @param wallMillis by the recorder's wall clock, at {@code lastNanos}
 */
public record Block(boolean isWhole, long firstNanos, long lastNanos, long wallMillis, List<RecordedSignal> entries) {
    /** The first bytes of each; improbable anywhere else. */
    public static final long MARK = 0x8E54_4B42_4C4F_434BL;
    /** Mark, length of the body, checksum. */
    public static final int HEAD_BYTES = Long.BYTES + 2 * Integer.BYTES;
    /** Whole, first, last and wall instant, number of entries. */
    public static final int BODY_HEAD_BYTES = 1 + 3 * Long.BYTES + Integer.BYTES;
    /** Each call of the compression costs as much as many bytes. */
    private static final int BUFFER_BYTES = 16 * 1024;
    /** No body is longer. */
    public static final int MAX_BODY_BYTES = 256 * 1024 * 1024;

    /** No block inflates to more. A million keys take some 120 MB, and 2.4 GB if all are of the longest and in the largest sets. */
    private static final long MAX_INFLATED_MIB = 4_096;

    /** Deflate cannot pack more bytes into one. */
    private static final long MAX_INFLATION = 1_032;

    /** Of these entries, at least one. */
    public static Block of(boolean isWhole, long wallMillis, List<RecordedSignal> entries) {
        return new Block(
                isWhole,
                entries.get(0).atNanos(),
                entries.get(entries.size() - 1).atNanos(),
                wallMillis,
                List.copyOf(entries));
    }

    /** As it stands in the file. */
    public byte[] bytes() throws IOException {
        byte[] body = body();
        return ByteBuffer.allocate(HEAD_BYTES + body.length)
                .putLong(MARK)
                .putInt(body.length)
                .putInt(checksum(ByteBuffer.wrap(body)))
                .put(body)
                .array();
    }

    private byte[] body() throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        DataOutputStream head = new DataOutputStream(body);
        head.writeBoolean(isWhole);
        head.writeLong(firstNanos);
        head.writeLong(lastNanos);
        head.writeLong(wallMillis);
        head.writeInt(entries.size());
        // A server writes these beside its work, and the usual level costs it several times as much for a little less
        // room.
        Deflater fastest = new Deflater(Deflater.BEST_SPEED);
        try (DataOutputStream deflated =
                new DataOutputStream(new BufferedOutputStream(new DeflaterOutputStream(body, fastest), BUFFER_BYTES))) {
            SignalOut out = new SignalOut(deflated);
            for (RecordedSignal entry : entries) {
                out.entry(entry);
            }
        } finally {
            fastest.end();
        }
        return body.toByteArray();
    }

    /**
     * Of a body that has been checked, with all its monotonic instants later by {@code shiftNanos}.
     *
     * @throws ProblemException if its entries inflate to more than 4,096 MiB
     */
    public static Block read(byte[] body, long shiftNanos) throws IOException {
        requireInflatedAtMost(body, MAX_INFLATED_MIB);
        DataInputStream head = new DataInputStream(new ByteArrayInputStream(body));
        boolean isWhole = head.readBoolean();
        long first = head.readLong() + shiftNanos;
        long last = head.readLong() + shiftNanos;
        long wall = head.readLong();
        int count = head.readInt();
        SignalIn in = new SignalIn(
                new DataInputStream(new BufferedInputStream(new InflaterInputStream(head), BUFFER_BYTES)), shiftNanos);
        List<RecordedSignal> entries = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                entries.add(in.entry());
            }
        } catch (IndexOutOfBoundsException | IllegalArgumentException unknown) {
            throw new IOException("Entry " + entries.size() + " has a value that this release does not know.", unknown);
        }
        return new Block(isWhole, first, last, wall, entries);
    }

    /** In a pass of its own that keeps nothing: entries would fill the heap before they reached the limit. */
    static void requireInflatedAtMost(byte[] body, long mebibytes) throws IOException {
        long left = mebibytes * 1024 * 1024;
        if (body.length * MAX_INFLATION <= left) {
            return;
        }
        byte[] buffer = new byte[BUFFER_BYTES];
        try (InputStream inflated = new InflaterInputStream(
                new ByteArrayInputStream(body, BODY_HEAD_BYTES, body.length - BODY_HEAD_BYTES))) {
            for (int read = inflated.read(buffer); read >= 0; read = inflated.read(buffer)) {
                left -= read;
                if (left < 0) {
                    throw new ProblemException(Problem.of("block.large", mebibytes));
                }
            }
        }
    }

    /** CRC32C of what remains in the buffer. */
    public static int checksum(ByteBuffer body) {
        CRC32C sum = new CRC32C();
        sum.update(body);
        return (int) sum.getValue();
    }
}
