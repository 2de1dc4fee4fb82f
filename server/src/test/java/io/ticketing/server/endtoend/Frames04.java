package io.ticketing.server.endtoend;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Builds wire 0.4 frames from {@code docs/wire.md} alone, without the product's codec. Keys are strings with one byte
 * per character, so that they can be invalid.
 */
final class Frames04 {
    private Frames04() {}

    static byte[] acquire(long requestId, int waitSeconds, int leaseSeconds, String key) {
        return frame('A', number(requestId), bytes(waitSeconds, leaseSeconds), text(key));
    }

    static byte[] release(long requestId, long token, String key) {
        return frame('R', number(requestId), number(token), text(key));
    }

    /** Builds an acquire for a key set, with arbitrary bytes as the count and the key records. */
    static byte[] acquireSet(long requestId, int leaseSeconds, byte[] countAndRecords) {
        return frame('S', number(requestId), bytes(0, leaseSeconds), countAndRecords);
    }

    /** Builds a release for a key set, with arbitrary bytes as the count and the key records. */
    static byte[] releaseSet(long requestId, long token, byte[] countAndRecords) {
        return frame('G', number(requestId), number(token), countAndRecords);
    }

    /** Encodes the count, followed by one record per key. */
    static byte[] set(int count, String... keys) {
        byte[] records = bytes(count);
        for (String key : keys) {
            records = Frames.all(records, bytes(key.length()), text(key));
        }
        return records;
    }

    static byte[] granted(long requestId, long token) {
        return frame('A', number(requestId), number(token));
    }

    static byte[] setGranted(long requestId, long token) {
        return frame('S', number(requestId), number(token));
    }

    static byte[] released(long requestId) {
        return frame('R', number(requestId));
    }

    static byte[] notCurrent(long requestId) {
        return frame('N', number(requestId));
    }

    static byte[] timedOut(long requestId) {
        return frame('T', number(requestId));
    }

    static byte[] error(long requestId, int code) {
        return frame('E', number(requestId), bytes(code));
    }

    static byte[] frame(char opcode, byte[]... parts) {
        byte[] body = Frames.all(parts);
        return Frames.all(header(opcode, body.length), body);
    }

    /** Builds a header whose body length need not be correct. */
    static byte[] header(char opcode, int bodyLength) {
        return bytes(opcode, bodyLength >> 8, bodyLength & 0xFF);
    }

    static byte[] bytes(int... unsigned) {
        byte[] bytes = new byte[unsigned.length];
        for (int i = 0; i < unsigned.length; i++) {
            bytes[i] = (byte) unsigned[i];
        }
        return bytes;
    }

    private static byte[] number(long number) {
        return ByteBuffer.allocate(8).putLong(number).array();
    }

    private static byte[] text(String key) {
        return key.getBytes(StandardCharsets.ISO_8859_1);
    }
}
