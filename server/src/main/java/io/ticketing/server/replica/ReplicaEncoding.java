package io.ticketing.server.replica;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Encoding helpers that log entries and snapshots share. Reading past the end throws
 * {@link java.nio.BufferUnderflowException}.
 */
final class ReplicaEncoding {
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

    private static Key readKey(ByteBuffer in) throws IOException {
        byte[] bytes = new byte[readUnsignedByte(in)];
        in.get(bytes);
        Key key = Key.adopt(bytes);
        if (key == null) {
            throw new IOException("Damaged key of " + bytes.length + " bytes.");
        }
        return key;
    }
}
