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
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * The framing that the blocks of a recording file have in all formats: the marker, the checksum, the header, and the
 * compression of the entries.
 */
record BlockFrame(boolean isWhole, long firstNanos, long lastNanos, long wallMillis, int entryCount) {
    /** The buffer is large, because each call into the native compressor is expensive. */
    private static final int BUFFER_BYTES = 16 * 1024;

    /**
     * The limit for the decompressed size of a block. A million keys need about 120 MB, or 2.4 GB if all have the
     * longest names and are locked in sets of the maximum size.
     */
    private static final long MAX_INFLATED_MIB = 4_096;

    /** Deflate cannot pack more bytes than this into one byte. */
    private static final long MAX_COMPRESSION_RATIO = 1_032;

    interface EntriesWriter {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Returns the whole block as a file stores it. */
    byte[] wrap(EntriesWriter entries) throws IOException {
        byte[] body = body(entries);
        return ByteBuffer.allocate(Block.HEAD_BYTES + body.length)
                .putLong(Block.MARK)
                .putInt(body.length)
                .putInt(Block.checksum(ByteBuffer.wrap(body)))
                .put(body)
                .array();
    }

    private byte[] body(EntriesWriter entries) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        DataOutputStream header = new DataOutputStream(body);
        header.writeBoolean(isWhole);
        header.writeLong(firstNanos);
        header.writeLong(lastNanos);
        header.writeLong(wallMillis);
        header.writeInt(entryCount);
        // A server writes blocks while it serves locks. The default compression level needs several times the CPU time
        // and saves little space.
        Deflater fastest = new Deflater(Deflater.BEST_SPEED);
        try (OutputStream out = new BufferedOutputStream(new DeflaterOutputStream(body, fastest), BUFFER_BYTES)) {
            entries.writeTo(out);
        } finally {
            fastest.end();
        }
        return body.toByteArray();
    }

    /** Reads the header of a block's body, and adds {@code shiftNanos} to its monotonic instants. */
    static BlockFrame read(byte[] body, long shiftNanos) throws IOException {
        DataInputStream header = new DataInputStream(new ByteArrayInputStream(body));
        return new BlockFrame(
                header.readBoolean(),
                header.readLong() + shiftNanos,
                header.readLong() + shiftNanos,
                header.readLong(),
                header.readInt());
    }

    /** Returns the inflated entries of a block's body. */
    static InputStream entries(byte[] body) throws IOException {
        requireInflatedAtMost(body, MAX_INFLATED_MIB);
        return new BufferedInputStream(inflate(body), BUFFER_BYTES);
    }

    /**
     * Throws if the body decompresses to more than this size. The check is a separate pass, because the decoded entries
     * would fill the heap before they reached the limit.
     */
    static void requireInflatedAtMost(byte[] body, long mebibytes) throws IOException {
        long left = mebibytes * 1024 * 1024;
        if (body.length * MAX_COMPRESSION_RATIO <= left) {
            return;
        }
        byte[] buffer = new byte[BUFFER_BYTES];
        try (InputStream inflated = inflate(body)) {
            for (int read = inflated.read(buffer); read >= 0; read = inflated.read(buffer)) {
                left -= read;
                if (left < 0) {
                    throw new ProblemException(Problem.of("block.large", mebibytes));
                }
            }
        }
    }

    private static InputStream inflate(byte[] body) {
        return new InflaterInputStream(
                new ByteArrayInputStream(body, Block.BODY_HEAD_BYTES, body.length - Block.BODY_HEAD_BYTES));
    }
}
