package io.ticketing.server.raft.rpc;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/** Reads and writes length-prefixed messages: four bytes of length, followed by the message. */
final class MessageFraming {
    /** The maximum message size. It is larger than any snapshot chunk or batch of entries that Ratis sends. */
    static final int MAX_MESSAGE_BYTES = 64 << 20;

    private MessageFraming() {}

    /** Writes the length and the message in a single call, so that they are sent together. */
    static void write(MessageLite message, OutputStream out) throws IOException {
        int length = message.getSerializedSize();
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + length).putInt(length);
        message.writeTo(CodedOutputStream.newInstance(bytes.array(), Integer.BYTES, length));
        out.write(bytes.array());
    }

    /**
     * Reads the next message. Memory is allocated as the bytes arrive, not according to the claimed length.
     *
     * @throws EOFException at the end of the stream
     * @throws UnexpectedProtocolException if the length is invalid
     */
    static byte[] read(InputStream in) throws IOException {
        int length = ByteBuffer.wrap(read(in, Integer.BYTES)).getInt();
        if (length < 0 || length > MAX_MESSAGE_BYTES) {
            throw new UnexpectedProtocolException(length);
        }
        return read(in, length);
    }

    private static byte[] read(InputStream in, int length) throws IOException {
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException("The connection ended.");
        }
        return bytes;
    }
}
