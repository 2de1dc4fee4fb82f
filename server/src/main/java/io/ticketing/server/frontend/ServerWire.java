package io.ticketing.server.frontend;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.NotServed;
import java.security.SecureRandom;

/** The server's side of one wire protocol. One stateless instance serves all connections. See {@code docs/wire.md}. */
public interface ServerWire {
    WireVersion version();

    /** Creates the handshake for one connection, with a fresh nonce. */
    ServerHandshake handshake(SecureRandom random);

    /** Creates the decoder that turns one connection's bytes into request messages. */
    ChannelHandler requestDecoder();

    /** Creates the handler for one connection's request messages. */
    Requests requests(ClientConnection connection);

    void encode(Effect.Reply reply, ByteBuf out);

    /**
     * Writes a reply saying that the request was not served. Returns false, and writes nothing, if this wire protocol
     * can express the reason only by closing the connection.
     */
    boolean encode(Requester requester, NotServed why, ByteBuf out);

    /**
     * Writes a notification that the node with this index is now the leader, or nothing if that node has no address for
     * this wire protocol.
     */
    void encodeLeader(int slot, ByteBuf out);

    /** Handles the messages that the request decoder emits. */
    @FunctionalInterface
    interface Requests {
        void accept(Object request);
    }
}
