package io.ticketing.benchmarks.baseline;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.ticketing.protocol.Key;

/** The part of a wire protocol that {@link BareResponder} needs to accept clients and grant requests. */
interface BareWire {
    ChannelHandler handshakeDecoder();

    void writeHello(ByteBuf out);

    void writeAcceptance(ByteBuf out);

    ChannelHandler requestDecoder();

    boolean isAcquire(Object request);

    Key keyOf(Object request);

    void answer(Object request, long token, ByteBuf out);
}
