package io.ticketing.server.replica;

import io.ticketing.server.replica.Decision.Cause;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Encodes and decodes log entries. Every entry starts with a format version, so that a node can detect entries from a
 * newer release.
 */
public final class EntryCodec {
    private static final int VERSION = 1;
    private static final int TAKEOVER = 1;
    private static final int DECISIONS = 2;
    private static final int GRANTED = 1;
    private static final int ENDED = 2;

    /** A cause is stored as its index in this list, so new causes must be appended. */
    private static final List<Cause> CAUSES = List.of(Cause.RELEASED, Cause.EXPIRED, Cause.RETURNED);

    private EntryCodec() {}

    public static byte[] encode(LogEntry entry) {
        return ReplicaEncoding.written(out -> write(entry, out));
    }

    private static void write(LogEntry entry, DataOutputStream out) throws IOException {
        out.writeByte(VERSION);
        switch (entry) {
            case LogEntry.Takeover takeover -> {
                out.writeByte(TAKEOVER);
                out.writeByte(takeover.slot());
            }
            case LogEntry.Decisions decisions -> {
                out.writeByte(DECISIONS);
                write(decisions, out);
            }
        }
    }

    private static void write(LogEntry.Decisions entry, DataOutputStream out) throws IOException {
        out.writeLong(entry.takeoverIndex());
        out.writeLong(entry.sequence());
        out.writeInt(entry.decisions().size());
        for (Decision decision : entry.decisions()) {
            write(decision, out);
        }
    }

    private static void write(Decision decision, DataOutputStream out) throws IOException {
        switch (decision) {
            case Decision.Granted granted -> {
                out.writeByte(GRANTED);
                out.writeLong(granted.fencingToken());
                out.writeLong(granted.owner());
                out.writeLong(granted.leaseNanos());
                ReplicaEncoding.writeKeys(granted.keys(), out);
            }
            case Decision.Ended ended -> {
                out.writeByte(ENDED);
                out.writeByte(Objects.checkIndex(CAUSES.indexOf(ended.cause()), CAUSES.size()));
                out.writeLong(ended.fencingToken());
                ReplicaEncoding.writeKeys(ended.keys(), out);
            }
        }
    }

    /**
     * Decodes an entry.
     *
     * @throws NewerFormatException if a later release wrote the entry
     * @throws IOException if the entry is corrupt
     */
    public static LogEntry decode(byte[] bytes) throws IOException {
        try {
            return read(ByteBuffer.wrap(bytes));
        } catch (BufferUnderflowException cut) {
            throw new EOFException("The log entry is truncated.");
        }
    }

    private static LogEntry read(ByteBuffer in) throws IOException {
        int version = ReplicaEncoding.readUnsignedByte(in);
        if (version > VERSION) {
            throw new NewerFormatException("The log entry", version, VERSION);
        }
        if (version != VERSION) {
            throw new IOException("Unknown log entry format " + version + ".");
        }
        int kind = ReplicaEncoding.readUnsignedByte(in);
        LogEntry entry =
                switch (kind) {
                    case TAKEOVER -> new LogEntry.Takeover(ReplicaEncoding.readUnsignedByte(in));
                    case DECISIONS -> readDecisions(in);
                    default -> throw new IOException("Unknown log entry kind " + kind + ".");
                };
        if (in.hasRemaining()) {
            throw new IOException("The log entry has extra bytes at its end.");
        }
        return entry;
    }

    private static LogEntry readDecisions(ByteBuffer in) throws IOException {
        long takeoverIndex = in.getLong();
        long sequence = in.getLong();
        int count = ReplicaEncoding.readCount(in);
        List<Decision> decisions = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            decisions.add(readDecision(in));
        }
        return new LogEntry.Decisions(takeoverIndex, sequence, decisions);
    }

    private static Decision readDecision(ByteBuffer in) throws IOException {
        int kind = ReplicaEncoding.readUnsignedByte(in);
        return switch (kind) {
            case GRANTED -> readGranted(in);
            case ENDED -> readEnded(in);
            default -> throw new IOException("Unknown decision kind " + kind + ".");
        };
    }

    private static Decision readGranted(ByteBuffer in) throws IOException {
        long token = in.getLong();
        long owner = in.getLong();
        long leaseNanos = in.getLong();
        return new Decision.Granted(ReplicaEncoding.readKeys(in), token, owner, leaseNanos);
    }

    private static Decision readEnded(ByteBuffer in) throws IOException {
        int cause = ReplicaEncoding.readUnsignedByte(in);
        if (cause >= CAUSES.size()) {
            throw new IOException("Unknown cause " + cause + " for the end of a grant.");
        }
        long token = in.getLong();
        return new Decision.Ended(ReplicaEncoding.readKeys(in), token, CAUSES.get(cause));
    }
}
