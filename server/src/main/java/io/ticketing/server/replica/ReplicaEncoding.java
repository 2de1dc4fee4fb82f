package io.ticketing.server.replica;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.lock.Grantee;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Encoding helpers that log entries and snapshots share. Reading past the end throws
 * {@link BufferUnderflowException}.
 */
final class ReplicaEncoding {
    private static final int NO_GRANTEE = 0;
    private static final int MAX_TEXT_BYTES = 255;

    /** A wire is stored as its position in this list, counted from 1, so new wires must be appended. */
    private static final List<WireVersion> WIRES = List.of(WireVersion.V0_3, WireVersion.V0_4);

    private ReplicaEncoding() {}

    /** Writes to an in-memory stream, which never throws. */
    @FunctionalInterface
    interface Writer {
        void write(DataOutputStream out) throws IOException;
    }

    static byte[] written(Writer writer) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
        try {
            writer.write(new DataOutputStream(bytes));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteArray();
    }

    static int readUnsignedByte(ByteBuffer in) {
        return Byte.toUnsignedInt(in.get());
    }

    static int readCount(ByteBuffer in) throws IOException {
        int count = in.getInt();
        if (count < 0) {
            throw new IOException("Damaged count: " + count + ".");
        }
        return count;
    }

    static void writeKeys(KeySet keys, DataOutputStream out) throws IOException {
        out.writeByte(keys.size());
        for (Key key : keys.keys()) {
            byte[] bytes = key.bytes();
            out.writeByte(bytes.length);
            out.write(bytes);
        }
    }

    static KeySet readKeys(ByteBuffer in) throws IOException {
        Key[] keys = new Key[readUnsignedByte(in)];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = readKey(in);
        }
        try {
            return new KeySet(List.of(keys));
        } catch (IllegalArgumentException damaged) {
            throw new IOException("Damaged keys: " + damaged.getMessage(), damaged);
        }
    }

    /** Writes the horizon, if the format has room for it. */
    static void writeHorizon(Horizon horizon, int format, DataOutputStream out) throws IOException {
        if (format >= LogFormat.WITH_HORIZON) {
            out.writeLong(horizon.leaseNanos());
            out.writeLong(horizon.highestToken());
        }
    }

    static Horizon readHorizon(ByteBuffer in, int format) {
        return format >= LogFormat.WITH_HORIZON ? new Horizon(in.getLong(), in.getLong()) : Horizon.NONE;
    }

    /** Writes a grant's client, if the format has room for it. */
    static void writeGrantee(@Nullable Grantee grantee, int format, DataOutputStream out) throws IOException {
        if (format < LogFormat.WITH_GRANTEES) {
            return;
        }
        if (grantee == null) {
            out.writeByte(NO_GRANTEE);
        } else {
            out.writeByte(1 + Objects.checkIndex(WIRES.indexOf(grantee.wire()), WIRES.size()));
            writeText(grantee.address(), out);
            writeText(grantee.tokenName(), out);
        }
    }

    static @Nullable Grantee readGrantee(ByteBuffer in, int format, SharedGrantees known) throws IOException {
        int start = in.position();
        int wire = format < LogFormat.WITH_GRANTEES ? NO_GRANTEE : readUnsignedByte(in);
        if (wire > WIRES.size()) {
            throw new IOException("Unknown wire " + wire + " for the client of a grant.");
        }
        if (wire == NO_GRANTEE) {
            return null;
        }
        skipText(in);
        skipText(in);
        return known.of(in.slice(start, in.position() - start), ReplicaEncoding::decodeGrantee);
    }

    private static Grantee decodeGrantee(ByteBuffer in) {
        WireVersion wire = WIRES.get(readUnsignedByte(in) - 1);
        return new Grantee(readText(in), readText(in), wire);
    }

    private static void skipText(ByteBuffer in) {
        int length = readUnsignedByte(in);
        if (length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        in.position(in.position() + length);
    }

    /** Addresses and the names of tokens are short and consist of ASCII characters. */
    private static void writeText(String text, DataOutputStream out) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        int length = Math.min(bytes.length, MAX_TEXT_BYTES);
        out.writeByte(length);
        out.write(bytes, 0, length);
    }

    private static String readText(ByteBuffer in) {
        return new String(readBytes(in), StandardCharsets.ISO_8859_1);
    }

    private static byte[] readBytes(ByteBuffer in) {
        byte[] bytes = new byte[readUnsignedByte(in)];
        in.get(bytes);
        return bytes;
    }

    private static Key readKey(ByteBuffer in) throws IOException {
        byte[] bytes = readBytes(in);
        Key key = Key.adopt(bytes);
        if (key == null) {
            throw new IOException("Damaged key of " + bytes.length + " bytes.");
        }
        return key;
    }
}
