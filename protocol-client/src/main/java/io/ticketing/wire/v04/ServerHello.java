package io.ticketing.wire.v04;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ticketing.problem.Problem;
import io.ticketing.wire.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The 28-byte message with which a server starts the wire protocol 0.4 handshake. See {@code docs/wire.md}.
 *
 * @param isCluster whether the server is a node of a cluster
 * @param slot the node's index in the list of addresses, from 0 to 4, or 255 for a standalone server
 * @param nonce 16 bytes, which are not copied and must not be changed
 */
@SuppressWarnings("ArrayRecordComponent")
public record ServerHello(boolean isCluster, int slot, byte[] nonce) {
    /** The length of the whole message. */
    public static final int BYTES = 28;
    /** The length of the nonce. */
    public static final int NONCE_BYTES = 16;
    /** The version number in the message. Wire protocol 0.4 identifies itself as version 3. */
    public static final int VERSION = 3;

    private static final byte[] MAGIC = "TCKCLI3\0".getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_CLUSTER_SLOT = 4;

    /**
     * Parses a hello.
     *
     * @param bytes the 28 bytes of the message
     * @throws ProtocolException if the bytes are not a valid hello of this version
     */
    public static ServerHello read(byte[] bytes) {
        if (bytes.length != BYTES || !startsAsHello(bytes)) {
            throw new ProtocolException(Problem.of("wire.nohello"));
        }
        ByteBuf in = Unpooled.wrappedBuffer(bytes).skipBytes(MAGIC.length);
        int version = in.readUnsignedShort();
        int mode = in.readUnsignedByte();
        int slot = in.readUnsignedByte();
        if (version != VERSION || !belongTogether(mode, slot)) {
            throw new ProtocolException(Problem.of("wire.hello", version, mode, slot));
        }
        return new ServerHello(mode == 1, slot, Arrays.copyOfRange(bytes, BYTES - NONCE_BYTES, BYTES));
    }

    private static boolean belongTogether(int mode, int slot) {
        return mode == 0 ? slot == WireLimits.NO_SLOT : mode == 1 && slot <= MAX_CLUSTER_SLOT;
    }

    /** Returns whether the bytes received so far match the start of a hello. */
    public static boolean startsAsHello(byte[] bytes) {
        int length = Math.min(bytes.length, MAGIC.length);
        return Arrays.equals(bytes, 0, length, MAGIC, 0, length);
    }

    /** Writes the hello to the buffer. */
    public void write(ByteBuf out) {
        out.writeBytes(MAGIC)
                .writeShort(VERSION)
                .writeByte(isCluster ? 1 : 0)
                .writeByte(slot)
                .writeBytes(nonce);
    }
}
