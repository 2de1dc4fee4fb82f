package io.ticketing.wire.v04;

import io.netty.buffer.ByteBuf;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.wire.v04.reply.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads and writes the key or the key set at the end of a request. */
final class KeyRecords {
    private KeyRecords() {}

    /**
     * Reads a count and that many length-prefixed keys into {@code keys}. The keys must fill the rest of the body.
     * Returns the error, or null if the keys are valid.
     */
    static @Nullable ErrorCode readSet(ByteBuf body, List<Key> keys) {
        int count = body.readUnsignedByte();
        if (count < 2 || count > KeySet.MAX_KEYS) {
            return ErrorCode.BAD_KEY_SET;
        }
        for (int i = 0; i < count; i++) {
            if (!body.isReadable() || body.getUnsignedByte(body.readerIndex()) >= body.readableBytes()) {
                return ErrorCode.BAD_KEY_SET;
            }
            ErrorCode problem = readKey(body, body.readUnsignedByte(), keys);
            if (problem != null) {
                return problem;
            }
        }
        return body.isReadable() ? ErrorCode.BAD_KEY_SET : null;
    }

    /**
     * Reads a key of this length into {@code keys}. Returns the error, or null if the key is valid and sorts after the
     * previous key.
     */
    static @Nullable ErrorCode readKey(ByteBuf body, int length, List<Key> keys) {
        byte[] bytes = new byte[length];
        body.readBytes(bytes);
        Key key = Key.adopt(bytes);
        if (key == null) {
            return ErrorCode.BAD_KEY;
        }
        if (!keys.isEmpty() && keys.get(keys.size() - 1).compareTo(key) >= 0) {
            return ErrorCode.BAD_KEY_SET;
        }
        keys.add(key);
        return null;
    }

    /** Returns the number of bytes that {@link #write} writes. */
    static int length(KeySet keys) {
        if (keys.isSingle()) {
            return keys.first().length();
        }
        return 1 + keys.size() + keys.keys().stream().mapToInt(Key::length).sum();
    }

    /** Writes a single key as it is, or a set as a count followed by length-prefixed keys. */
    static void write(KeySet keys, ByteBuf out) {
        if (keys.isSingle()) {
            keys.first().writeTo(out::writeBytes);
            return;
        }
        out.writeByte(keys.size());
        for (Key key : keys.keys()) {
            out.writeByte(key.length());
            key.writeTo(out::writeBytes);
        }
    }
}
