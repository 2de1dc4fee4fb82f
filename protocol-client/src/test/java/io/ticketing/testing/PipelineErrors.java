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

/**
 * Collects the exceptions in a pipeline whose last handler closes the connection on any exception. Without it, a test
 * could not tell a bug from a deliberate refusal.
 */
public final class PipelineErrors extends ChannelInboundHandlerAdapter {
    private final ChannelHandlerContext last;
    private final List<Throwable> errors = new ArrayList<>();

    private PipelineErrors(ChannelHandlerContext last) {
        this.last = last;
    }

    /** Starts to collect the channel's exceptions. */
    public static PipelineErrors of(Channel channel) {
        PipelineErrors errors = new PipelineErrors(channel.pipeline().lastContext());
        channel.pipeline().addBefore(errors.last.name(), null, errors);
        return errors;
    }

    /** Calls the last handler directly, so that the exceptions that it throws are collected too. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
        ((ChannelInboundHandler) last.handler()).channelRead(last, message);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable error) {
        errors.add(error);
        context.fireExceptionCaught(error);
    }

    /** Asserts that every exception describes a mistake by the peer, and is not a bug. */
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
