package io.ticketing.server.replica;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** What log entries and snapshots have in common as bytes. */
final class Bytes {
    private Bytes() {}

    /** Writes into memory, where nothing can fail. */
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

    static DataInputStream reader(byte[] bytes) {
        return new DataInputStream(new ByteArrayInputStream(bytes));
    }

    static int readCount(DataInputStream in) throws IOException {
        int count = in.readInt();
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

    static KeySet readKeys(DataInputStream in) throws IOException {
        int count = in.readUnsignedByte();
        List<Key> keys = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            keys.add(readKey(in));
        }
        try {
            return new KeySet(keys);
        } catch (IllegalArgumentException damaged) {
            throw new IOException("Damaged keys: " + damaged.getMessage(), damaged);
        }
    }

    private static Key readKey(DataInputStream in) throws IOException {
        byte[] bytes = new byte[in.readUnsignedByte()];
        in.readFully(bytes);
        Key key = Key.adopt(bytes);
        if (key == null) {
            throw new IOException("Damaged key of " + bytes.length + " bytes.");
        }
        return key;
    }
}
