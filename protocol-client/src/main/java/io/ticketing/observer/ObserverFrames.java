package io.ticketing.observer;

import com.google.protobuf.MessageLite;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.protobuf.ProtobufDecoder;
import io.netty.handler.codec.protobuf.ProtobufEncoder;
import io.netty.handler.codec.protobuf.ProtobufVarint32LengthFieldPrepender;

/** The framing of the observer protocol, which is the same at both ends. See {@code docs/observer.md}. */
public final class ObserverFrames {
    /** The maximum size of a message from a server. */
    public static final int MAX_REPLY_BYTES = 16 * 1024 * 1024;
    /** The maximum size of a message from an observer. */
    public static final int MAX_REQUEST_BYTES = 1024 * 1024;

    private ObserverFrames() {}

    /**
     * Adds the framing and protobuf codecs to a pipeline. Incoming messages are parsed as the type of {@code incoming},
     * and any message can be written.
     */
    public static void addTo(ChannelPipeline pipeline, MessageLite incoming, int maxIncomingBytes) {
        pipeline.addLast(
                new VarintFrameDecoder(maxIncomingBytes),
                new ProtobufDecoder(incoming),
                new ProtobufVarint32LengthFieldPrepender(),
                new ProtobufEncoder());
    }
}
