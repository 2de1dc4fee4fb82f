package io.ticketing.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * Converts private keys to PKCS #8, the only format that Java reads. A PKCS #8 key is the older form of the key, in an
 * envelope that names its algorithm. All keys are encoded in DER.
 */
final class Pkcs8 {
    private static final byte OCTET_STRING = 0x04;
    private static final byte SEQUENCE = 0x30;
    private static final byte CURVE_FIELD = (byte) 0xa0;

    /** A length from this value on is written as the number of its bytes plus this value, followed by those bytes. */
    private static final int LONG_LENGTH = 0x80;

    private static final byte[] VERSION_0 = HexFormat.of().parseHex("020100");
    private static final byte[] RSA_ALGORITHM = HexFormat.of().parseHex("06092a864886f70d010101");
    private static final byte[] EC_ALGORITHM = HexFormat.of().parseHex("06072a8648ce3d0201");
    private static final byte[] NO_PARAMETERS = HexFormat.of().parseHex("0500");

    private Pkcs8() {}

    /** Converts an RSA key in PKCS #1 format. */
    static byte[] ofPkcs1(byte[] key) {
        return envelope(RSA_ALGORITHM, NO_PARAMETERS, key);
    }

    /**
     * Converts an elliptic curve key in SEC 1 format.
     *
     * @throws IllegalArgumentException if the key is truncated or names no curve
     */
    static byte[] ofSec1(byte[] key) {
        return envelope(EC_ALGORITHM, contentOf(CURVE_FIELD, contentOf(SEQUENCE, key)), key);
    }

    private static byte[] envelope(byte[] algorithm, byte[] parameters, byte[] key) {
        return element(SEQUENCE, VERSION_0, element(SEQUENCE, algorithm, parameters), element(OCTET_STRING, key));
    }

    private static byte[] element(byte tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        ByteArrayOutputStream element = new ByteArrayOutputStream();
        element.write(tag);
        writeLength(content.size(), element);
        element.writeBytes(content.toByteArray());
        return element.toByteArray();
    }

    private static void writeLength(int length, ByteArrayOutputStream out) {
        if (length < LONG_LENGTH) {
            out.write(length);
            return;
        }
        int count = Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
        out.write(LONG_LENGTH + count);
        out.write(ByteBuffer.allocate(Integer.BYTES).putInt(length).array(), Integer.BYTES - count, count);
    }

    /** Returns the content of the first of the elements that has this tag. */
    private static byte[] contentOf(byte tag, byte[] elements) {
        ByteBuffer in = ByteBuffer.wrap(elements);
        while (in.hasRemaining()) {
            byte found = in.get();
            byte[] content = take(in, readLength(in));
            if (found == tag) {
                return content;
            }
        }
        throw new IllegalArgumentException("A part of the key is missing.");
    }

    private static int readLength(ByteBuffer in) {
        int first = Byte.toUnsignedInt(take(in, 1)[0]);
        return first < LONG_LENGTH ? first : new BigInteger(1, take(in, first - LONG_LENGTH)).intValue();
    }

    private static byte[] take(ByteBuffer in, int count) {
        if (count < 0 || count > in.remaining()) {
            throw new IllegalArgumentException("The key is truncated.");
        }
        byte[] bytes = new byte[count];
        in.get(bytes);
        return bytes;
    }
}
