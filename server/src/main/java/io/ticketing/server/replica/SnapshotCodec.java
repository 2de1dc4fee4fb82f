package io.ticketing.server.replica;

import io.ticketing.protocol.KeySet;
import io.ticketing.server.lock.InitialHolder;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/** Encodes and decodes snapshots of a replica. The encoding ends with a checksum. */
public final class SnapshotCodec {
    /** "TCKSNAP0" in ASCII. A snapshot starts with this number plus its {@link LogFormat}. */
    private static final long MAGIC = 0x5443_4B53_4E41_5030L;

    private static final int BUFFER_BYTES = 1 << 16;
    private static final int MAX_HOLDERS_PLANNED = 1 << 16;

    private SnapshotCodec() {}

    /** Writes a snapshot; the caller closes the stream. */
    public static void write(Replica.Copy copy, OutputStream target) throws IOException {
        CheckedOutputStream checked = new CheckedOutputStream(target, new CRC32C());
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(checked, BUFFER_BYTES));
        int format = copy.horizon().equals(Horizon.NONE) ? LogFormat.WITH_GRANTEES : LogFormat.WITH_HORIZON;
        out.writeLong(MAGIC + format);
        write(copy.progress(), out);
        ReplicaEncoding.writeHorizon(copy.horizon(), format, out);
        out.writeLong(copy.checksum());
        out.writeInt(copy.holders().size());
        for (InitialHolder held : copy.holders()) {
            write(held, format, out);
        }
        out.flush();
        out.writeLong(checked.getChecksum().getValue());
        out.flush();
    }

    private static void write(Replica.Progress progress, DataOutputStream out) throws IOException {
        out.writeLong(progress.appliedIndex());
        out.writeLong(progress.takeoverIndex());
        out.writeLong(progress.sequence());
        out.writeInt(progress.leaderSlot());
        out.writeLong(progress.highestToken());
    }

    private static void write(InitialHolder held, int format, DataOutputStream out) throws IOException {
        out.writeLong(held.fencingToken());
        out.writeLong(held.owner());
        out.writeLong(held.leaseNanos());
        ReplicaEncoding.writeKeys(held.keys(), out);
        ReplicaEncoding.writeGrantee(held.grantee(), format, out);
    }

    /**
     * Reads a snapshot.
     *
     * @param nowNanos the time to assume for every grant, since a snapshot stores no grant times
     * @throws NewerFormatException if a later release wrote the snapshot
     * @throws IOException if the data is truncated, corrupt or not a snapshot
     */
    public static Replica.Copy read(InputStream source, long nowNanos) throws IOException {
        try {
            return read(new ChecksumReader(source), nowNanos);
        } catch (BufferUnderflowException cut) {
            throw new EOFException("The snapshot ends too early.");
        }
    }

    private static Replica.Copy read(ChecksumReader reader, long nowNanos) throws IOException {
        ByteBuffer in = reader.ahead();
        int format = formatOf(in.getLong());
        // Every format ends with a checksum of all earlier bytes, which distinguishes a newer format from a corrupt
        // version byte.
        if (format > LogFormat.NEWEST && reader.endsInChecksum()) {
            throw new NewerFormatException("The snapshot", format, LogFormat.NEWEST);
        }
        if (!isReadable(format)) {
            throw new IOException("This is not a snapshot of a Ticketing server.");
        }
        Replica.Progress progress =
                new Replica.Progress(in.getLong(), in.getLong(), in.getLong(), in.getInt(), in.getLong());
        Horizon horizon = ReplicaEncoding.readHorizon(in, format);
        long checksum = in.getLong();
        int count = ReplicaEncoding.readCount(in);
        List<InitialHolder> holders = new ArrayList<>(Math.min(count, MAX_HOLDERS_PLANNED));
        SharedGrantees grantees = new SharedGrantees();
        for (int i = 0; i < count; i++) {
            holders.add(readHeld(reader.ahead(), format, grantees, nowNanos));
        }
        if (!reader.checksumFollows()) {
            throw new IOException("The snapshot is damaged: its checksum is wrong.");
        }
        return new Replica.Copy(progress, checksum, holders, horizon);
    }

    /** Returns the format that a snapshot's first bytes name, which is below the first format for any other file. */
    private static int formatOf(long magic) {
        return magic >>> Byte.SIZE == MAGIC >>> Byte.SIZE ? (int) (magic - MAGIC) : 0;
    }

    private static boolean isReadable(int format) {
        return format >= LogFormat.FIRST && format <= LogFormat.NEWEST;
    }

    /**
     * Returns whether the stream is a snapshot that this release can read, with a valid checksum. This is much faster than
     * decoding it.
     */
    public static boolean isValid(InputStream source) throws IOException {
        ChecksumReader reader = new ChecksumReader(source);
        ByteBuffer in = reader.ahead();
        return in.remaining() >= Long.BYTES && isReadable(formatOf(in.getLong())) && reader.endsInChecksum();
    }

    private static InitialHolder readHeld(ByteBuffer in, int format, SharedGrantees grantees, long nowNanos)
            throws IOException {
        long token = in.getLong();
        long owner = in.getLong();
        long leaseNanos = in.getLong();
        KeySet keys = ReplicaEncoding.readKeys(in);
        return new InitialHolder(
                keys, owner, token, nowNanos, leaseNanos, ReplicaEncoding.readGrantee(in, format, grantees));
    }
}
