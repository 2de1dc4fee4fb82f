package io.ticketing.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.socksx.v5.DefaultSocks5CommandRequest;
import io.netty.handler.codec.socksx.v5.DefaultSocks5InitialRequest;
import io.netty.handler.codec.socksx.v5.Socks5AddressType;
import io.netty.handler.codec.socksx.v5.Socks5AuthMethod;
import io.netty.handler.codec.socksx.v5.Socks5ClientEncoder;
import io.netty.handler.codec.socksx.v5.Socks5CommandResponse;
import io.netty.handler.codec.socksx.v5.Socks5CommandResponseDecoder;
import io.netty.handler.codec.socksx.v5.Socks5CommandStatus;
import io.netty.handler.codec.socksx.v5.Socks5CommandType;
import io.netty.handler.codec.socksx.v5.Socks5InitialResponse;
import io.netty.handler.codec.socksx.v5.Socks5InitialResponseDecoder;
import io.netty.handler.codec.socksx.v5.Socks5Message;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Asks a SOCKS5 proxy to connect to a server, and then replaces itself with the caller's protocol handler. Netty's own
 * proxy handler is not used, because its artifact would bring the HTTP codecs into every application. Use this class
 * only on the event loop.
 */
final class SocksHandshake extends ChannelInboundHandlerAdapter {
    private static final String DECODER = "socks-decoder";

    private final Hop.Socks hop;
    private final Duration timeout;
    private final ChannelHandler conversation;
    private final Promise<Object> result;

    /** The server sends first, so its first bytes may arrive together with the proxy's reply. */
    private final List<ByteBuf> earlyBytes = new ArrayList<>();

    private boolean isGreeted;

    /**
     * Creates the handler for one connection to the proxy.
     *
     * @param result succeeds when the proxy has reached the server; cancelling it closes the connection
     */
    SocksHandshake(Hop.Socks hop, Duration timeout, ChannelHandler conversation, Promise<Object> result) {
        this.hop = hop;
        this.timeout = timeout;
        this.conversation = conversation;
        this.result = result;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        Future<?> timer = context.executor().schedule(this::giveUp, timeout.toNanos(), TimeUnit.NANOSECONDS);
        var unused = result.addListener(done -> {
            timer.cancel(false);
            if (!done.isSuccess()) {
                var unusedClose = context.close();
            }
        });
        context.pipeline().addBefore(context.name(), null, Socks5ClientEncoder.DEFAULT);
        context.pipeline().addBefore(context.name(), DECODER, new Socks5InitialResponseDecoder());
        send(context, new DefaultSocks5InitialRequest(Socks5AuthMethod.NO_AUTH));
    }

    private void giveUp() {
        fail(isGreeted ? Problem.of("socks.slow", hop.destination()) : Problem.of("socks.silent", hop.proxy()));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof ByteBuf bytes) {
            earlyBytes.add(bytes);
        } else if (((Socks5Message) message).decoderResult().isFailure()) {
            fail(Problem.of("socks.other", hop.proxy()));
        } else if (message instanceof Socks5InitialResponse greeting) {
            greeted(context, greeting.authMethod());
        } else {
            answered(context, ((Socks5CommandResponse) message).status());
        }
    }

    private void greeted(ChannelHandlerContext context, Socks5AuthMethod method) {
        if (!method.equals(Socks5AuthMethod.NO_AUTH)) {
            fail(Problem.of("socks.password", hop.proxy()));
            return;
        }
        isGreeted = true;
        context.pipeline().replace(DECODER, DECODER, new Socks5CommandResponseDecoder());
        String host = hop.destination().host();
        send(
                context,
                new DefaultSocks5CommandRequest(
                        Socks5CommandType.CONNECT,
                        typeOf(host),
                        host,
                        hop.destination().port()));
    }

    private static Socks5AddressType typeOf(String host) {
        if (NetUtil.isValidIpV4Address(host)) {
            return Socks5AddressType.IPv4;
        }
        return NetUtil.isValidIpV6Address(host) ? Socks5AddressType.IPv6 : Socks5AddressType.DOMAIN;
    }

    private void answered(ChannelHandlerContext context, Socks5CommandStatus status) {
        if (status.isSuccess()) {
            // Wait until the decoder has passed on the rest of what it has read.
            context.executor().execute(() -> handOver(context));
        } else if (status.equals(Socks5CommandStatus.CONNECTION_REFUSED)) {
            fail(Problem.of("socks.refused", hop.destination()));
        } else if (status.equals(Socks5CommandStatus.FORBIDDEN)) {
            fail(Problem.of("socks.forbidden", hop.proxy(), hop.destination()));
        } else {
            fail(Problem.of("socks.failed", hop.destination()));
        }
    }

    private void handOver(ChannelHandlerContext context) {
        if (!result.trySuccess(context.channel())) {
            return;
        }
        ChannelPipeline pipeline = context.pipeline();
        pipeline.remove(Socks5ClientEncoder.DEFAULT);
        pipeline.remove(DECODER);
        List<ByteBuf> early = List.copyOf(earlyBytes);
        earlyBytes.clear();
        pipeline.addLast(conversation);
        context.fireChannelActive();
        pipeline.remove(this);
        // The bytes enter at the head of the pipeline, so that they cannot get past a TLS handler.
        early.forEach(pipeline::fireChannelRead);
        pipeline.fireChannelReadComplete();
    }

    private static void send(ChannelHandlerContext context, Socks5Message message) {
        var unused = context.writeAndFlush(message, context.voidPromise());
    }

    /** OpenSSH sends no reply if it cannot reach the server. It only closes the connection. */
    @Override
    public void channelInactive(ChannelHandlerContext context) {
        failAsClosed();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        failAsClosed();
    }

    private void failAsClosed() {
        fail(isGreeted ? Problem.of("socks.failed", hop.destination()) : Problem.of("socks.other", hop.proxy()));
    }

    private void fail(Problem problem) {
        result.tryFailure(new ProblemException(problem));
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        earlyBytes.forEach(ByteBuf::release);
        earlyBytes.clear();
    }
}
