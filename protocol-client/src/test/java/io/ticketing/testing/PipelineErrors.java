package io.ticketing.testing;

import com.google.protobuf.InvalidProtocolBufferException;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandler;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.ticketing.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The errors in a pipeline whose last handler answers all alike, by closing: from outside, a bug there looks like a refusal. */
public final class PipelineErrors extends ChannelInboundHandlerAdapter {
    private final ChannelHandlerContext last;
    private final List<Throwable> errors = new ArrayList<>();

    private PipelineErrors(ChannelHandlerContext last) {
        this.last = last;
    }

    /** From now on. */
    public static PipelineErrors of(Channel channel) {
        PipelineErrors errors = new PipelineErrors(channel.pipeline().lastContext());
        channel.pipeline().addBefore(errors.last.name(), null, errors);
        return errors;
    }

    /** Calls the last handler itself, so that what that throws comes by here. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
        ((ChannelInboundHandler) last.handler()).channelRead(last, message);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable error) {
        errors.add(error);
        context.fireExceptionCaught(error);
    }

    /** Each must say what the peer did wrong. */
    public void assertOnlyDeclared() {
        for (Throwable error : errors) {
            if (Stream.of(error, error.getCause())
                    .noneMatch(
                            one -> one instanceof Problem.Carrier || one instanceof InvalidProtocolBufferException)) {
                throw new AssertionError("An error that no reader declares", error);
            }
        }
    }
}
