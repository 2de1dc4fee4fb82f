package io.ticketing.observer;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.MessageToMessageCodec;
import java.io.IOException;
import java.util.List;

/**
 * Reads a protobuf message from each frame, and writes each message with its length before it. Netty's own protobuf codecs are in
 * different artifacts in 4.1 and 4.2, so depending on them would mix both versions in an application that pins 4.1.
 *
 * <p>A message to be written is a {@link MessageLite}, or a {@link ByteBuf} that holds one which is already encoded.
 */
final class MessageCodec extends MessageToMessageCodec<ByteBuf, Object> {
    private final MessageLite incoming;

    MessageCodec(MessageLite incoming) {
        super(ByteBuf.class, Object.class);
        this.incoming = incoming;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf frame, List<Object> out)
            throws InvalidProtocolBufferException {
        out.add(incoming.getParserForType().parseFrom(ByteBufUtil.getBytes(frame)));
    }

    @Override
    protected void encode(ChannelHandlerContext context, Object message, List<Object> out) throws IOException {
        ByteBuf body = message instanceof ByteBuf encoded
                ? encoded.retain()
                : Unpooled.wrappedBuffer(((MessageLite) message).toByteArray());
        byte[] length = new byte[CodedOutputStream.computeUInt32SizeNoTag(body.readableBytes())];
        CodedOutputStream.newInstance(length).writeUInt32NoTag(body.readableBytes());
        out.add(Unpooled.wrappedBuffer(Unpooled.wrappedBuffer(length), body));
    }
}
