package io.ticketing.app.learn.classroom;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.net.Ports;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves a class's web page over plain HTTP, on one thread. Slow and excess connections are closed. */
final class ClassWebPort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClassWebPort.class);
    private static final int MAX_CONNECTIONS = 1_000;
    private static final int MAX_BODY_BYTES = 1_024;
    private static final int REQUEST_TIMEOUT_SECONDS = 10;

    private final Ports ports = new Ports("ticketing-class-page");
    private final ClassSite site;

    ClassWebPort(ClassSite site) {
        this.site = site;
    }

    /** Opens the preferred port, or a free one if that is taken, and returns the bound address. */
    HostPort open(HostPort preferred) throws IOException {
        try {
            return bind(preferred);
        } catch (IOException taken) {
            return bind(preferred.withPort(0));
        }
    }

    private HostPort bind(HostPort address) throws IOException {
        return ports.open(address, "the page of the class", "the tab Class", this::prepare);
    }

    private void prepare(Channel channel) {
        if (ports.connections().size() >= MAX_CONNECTIONS) {
            var _ = channel.close();
            return;
        }
        ports.connections().add(channel);
        channel.pipeline()
                .addLast(
                        new HttpServerCodec(),
                        new HttpServerKeepAliveHandler(),
                        new HttpObjectAggregator(MAX_BODY_BYTES, true),
                        // At this place in the pipeline, only a complete request restarts the timeout.
                        new ReadTimeoutHandler(REQUEST_TIMEOUT_SECONDS),
                        new RequestHandler());
    }

    @Override
    public void close() {
        ports.close();
    }

    private final class RequestHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
            var _ = context.writeAndFlush(site.answer(request));
        }

        /** Responses would pile up in memory if a peer kept asking without reading them. */
        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            if (!context.channel().isWritable()) {
                var _ = context.close();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            LOG.debug("Closing a connection to the page of the class", cause);
            var _ = context.close();
        }
    }
}
