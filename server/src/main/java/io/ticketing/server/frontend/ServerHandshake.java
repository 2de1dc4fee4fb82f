package io.ticketing.server.frontend;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;

/** The server's side of one connection's handshake. The server sends a hello, and the client answers once. */
public interface ServerHandshake {
    /**
     * Returns a decoder that emits the client's answer, and buffers any further bytes until it is removed from the
     * pipeline.
     */
    ChannelHandler decoder();

    /** Writes the server's first message. */
    void writeHello(ByteBuf out);

    /** Returns whether the answer proves that the client knows the token. The comparison takes constant time. */
    boolean verify(Object answer, byte[] clientToken);

    /** Returns whether the answer has the form of a digest. If it has not, the peer speaks another protocol. */
    default boolean isDigest(Object answer) {
        return true;
    }

    /** Writes the message that accepts the client, or nothing if this wire protocol has no such message. */
    void writeAcceptance(ByteBuf out);

    /** Writes the message that rejects the client. */
    void writeRefusal(ByteBuf out);
}
