package io.ticketing.server.replica;

import io.ticketing.protocol.KeySet;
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
 * Encodes and decodes log entries. Every entry starts with the oldest {@link LogFormat} that can hold it, so that a
 * node can detect entries from a newer release.
 */
public final class EntryCodec {
    private static final int TAKEOVER = 1;
    private static final int DECISIONS = 2;
    private static final int UPGRADE = 3;
    private static final int GRANTED = 1;
    private static final int ENDED = 2;

    /** A cause is stored as its index in this list, so new causes must be appended. */
    private static final List<Cause> CAUSES = List.of(Cause.RELEASED, Cause.EXPIRED, Cause.RETURNED);

    private EntryCodec() {}

    public static byte[] encode(LogEntry entry) {
        return ReplicaEncoding.written(out -> write(entry, out));
    }

    private static int formatOf(LogEntry entry) {
        return switch (entry) {
            case LogEntry.Takeover _ -> LogFormat.FIRST;
            case LogEntry.Upgrade _ -> LogFormat.WITH_GRANTEES;
            case LogEntry.Decisions decisions when !decisions.horizon().equals(Horizon.NONE) -> LogFormat.WITH_HORIZON;
            case LogEntry.Decisions decisions -> hasGrantee(decisions) ? LogFormat.WITH_GRANTEES : LogFormat.FIRST;
        };
    }

    private static boolean hasGrantee(LogEntry.Decisions entry) {
        for (Decision decision : entry.decisions()) {
            if (decision instanceof Decision.Granted granted && granted.grantee() != null) {
                return true;
            }
        }
        return false;
    }

    private static void write(LogEntry entry, DataOutputStream out) throws IOException {
        int format = formatOf(entry);
        out.writeByte(format);
        switch (entry) {
            case LogEntry.Takeover takeover -> {
                out.writeByte(TAKEOVER);
                out.writeByte(takeover.slot());
            }
            case LogEntry.Upgrade _ -> out.writeByte(UPGRADE);
            case LogEntry.Decisions decisions -> {
                out.writeByte(DECISIONS);
                write(decisions, format, out);
            }
        }
    }

    private static void write(LogEntry.Decisions entry, int format, DataOutputStream out) throws IOException {
        out.writeLong(entry.takeoverIndex());
        out.writeLong(entry.sequence());
        ReplicaEncoding.writeHorizon(entry.horizon(), format, out);
        out.writeInt(entry.decisions().size());
        for (Decision decision : entry.decisions()) {
            write(decision, format, out);
        }
    }

    private static void write(Decision decision, int format, DataOutputStream out) throws IOException {
        switch (decision) {
            case Decision.Granted granted -> {
                out.writeByte(GRANTED);
                out.writeLong(granted.fencingToken());
                out.writeLong(granted.owner());
                out.writeLong(granted.leaseNanos());
                ReplicaEncoding.writeKeys(granted.keys(), out);
                ReplicaEncoding.writeGrantee(granted.grantee(), format, out);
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
     * @param grantees the clients of earlier entries, which this call reuses and adds to
     * @throws NewerFormatException if a later release wrote the entry
     * @throws IOException if the entry is corrupt
     */
    public static LogEntry decode(byte[] bytes, SharedGrantees grantees) throws IOException {
        try {
            return read(ByteBuffer.wrap(bytes), grantees);
        } catch (BufferUnderflowException cut) {
            throw new EOFException("The log entry is truncated.");
        }
    }

    private static LogEntry read(ByteBuffer in, SharedGrantees grantees) throws IOException {
        int format = ReplicaEncoding.readUnsignedByte(in);
        if (format > LogFormat.NEWEST) {
            throw new NewerFormatException("The log entry", format, LogFormat.NEWEST);
        }
        if (format < LogFormat.FIRST) {
            throw new IOException("Unknown log entry format " + format + ".");
        }
        int kind = ReplicaEncoding.readUnsignedByte(in);
        LogEntry entry = switch (kind) {
            case TAKEOVER -> new LogEntry.Takeover(ReplicaEncoding.readUnsignedByte(in));
            case DECISIONS -> readDecisions(in, format, grantees);
            case UPGRADE -> new LogEntry.Upgrade();
            default -> throw new IOException("Unknown log entry kind " + kind + ".");
        };
        if (in.hasRemaining()) {
            throw new IOException("The log entry has extra bytes at its end.");
        }
        if (formatOf(entry) != format) {
            throw new IOException("The log entry claims format " + format + ", which its content does not have.");
        }
        return entry;
    }

    private static LogEntry readDecisions(ByteBuffer in, int format, SharedGrantees grantees) throws IOException {
        long takeoverIndex = in.getLong();
        long sequence = in.getLong();
        Horizon horizon = ReplicaEncoding.readHorizon(in, format);
        int count = ReplicaEncoding.readCount(in);
        List<Decision> decisions = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            decisions.add(readDecision(in, format, grantees));
        }
        return new LogEntry.Decisions(takeoverIndex, sequence, decisions, horizon);
    }

    private static Decision readDecision(ByteBuffer in, int format, SharedGrantees grantees) throws IOException {
        int kind = ReplicaEncoding.readUnsignedByte(in);
        return switch (kind) {
            case GRANTED -> readGranted(in, format, grantees);
            case ENDED -> readEnded(in);
            default -> throw new IOException("Unknown decision kind " + kind + ".");
        };
    }

    private static Decision readGranted(ByteBuffer in, int format, SharedGrantees grantees) throws IOException {
        long token = in.getLong();
        long owner = in.getLong();
        long leaseNanos = in.getLong();
        KeySet keys = ReplicaEncoding.readKeys(in);
        return new Decision.Granted(keys, token, owner, leaseNanos, ReplicaEncoding.readGrantee(in, format, grantees));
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
