package io.ticketing.server.relay;

import io.netty.buffer.ByteBuf;
import io.ticketing.protocol.WireVersion;
import io.ticketing.wire.ProtocolException;
import io.ticketing.wire.v03.WireLimits;
import io.ticketing.wire.v04.Handshake;
import io.ticketing.wire.v04.ServerHello;
import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Follows a handshake that passes by, to detect the wire and to find where the frames begin in each direction. It
 * consumes every byte at once, so that the relay never holds back a part of a handshake.
 */
final class HandshakeWatcher {
    private final ByteArrayOutputStream hello = new ByteArrayOutputStream();
    private @Nullable WireVersion wire;
    private int slot;
    private int answerBytes;
    private boolean isServerDone;
    private boolean isClientDone;
    private boolean isUnknown;
    private boolean isRejected;
    private boolean allowsReplies;

    /** Skips the server's handshake bytes, and returns whether the rest of the buffer consists of replies. */
    boolean skipServerPart(ByteBuf in) {
        while (!isServerDone && !isUnknown && in.isReadable()) {
            byte next = in.readByte();
            if (wire == null) {
                readHello(next);
            } else {
                // This is the byte with which a server of wire 0.4 accepts or rejects the client.
                isRejected = next != Handshake.ACCEPTED;
                allowsReplies = !isRejected;
                isServerDone = true;
            }
        }
        return isServerDone && !isUnknown;
    }

    private void readHello(byte next) {
        hello.write(next);
        byte[] bytes = hello.toByteArray();
        if (ServerHello.startsAsHello(bytes)) {
            if (bytes.length == ServerHello.BYTES) {
                readHello04(bytes);
            }
        } else if (next == '\n') {
            wire = WireVersion.V0_3;
            allowsReplies = true;
            isServerDone = true;
        } else if (bytes.length >= WireLimits.MAX_HANDSHAKE_LINE_BYTES) {
            isUnknown = true;
        }
    }

    private void readHello04(byte[] bytes) {
        try {
            slot = ServerHello.read(bytes).slot();
            wire = WireVersion.V0_4;
        } catch (ProtocolException otherVersion) {
            isUnknown = true;
        }
    }

    /** Skips the client's handshake bytes, and returns whether the rest of the buffer consists of requests. */
    boolean skipClientPart(ByteBuf in) {
        // On both wires the server sends first. A client that does not wait for it probably starts TLS.
        isUnknown |= wire == null;
        while (!isClientDone && !isUnknown && in.isReadable()) {
            byte next = in.readByte();
            isClientDone = wire == WireVersion.V0_3 ? next == '\n' : ++answerBytes == Handshake.ANSWER_BYTES;
        }
        return isClientDone && !isUnknown;
    }

    /** Returns the wire, or null until the server's hello is complete. */
    @Nullable
    WireVersion wire() {
        return wire;
    }

    /** Returns the slot in the hello of wire 0.4. */
    int slot() {
        return slot;
    }

    /** Returns whether the bytes are not a handshake of either wire. */
    boolean isUnknown() {
        return isUnknown;
    }

    /** Returns whether the server has finished its part without a rejection, so that the client now reads replies. */
    boolean allowsReplies() {
        return allowsReplies;
    }

    /** Returns true once if a server of wire 0.4 has rejected the client's answer. */
    boolean takeRejection() {
        boolean wasRejected = isRejected;
        isRejected = false;
        return wasRejected;
    }
}
