package io.ticketing.server.metrics;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.group.ChannelGroup;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.net.Ports;
import io.ticketing.server.net.Seats;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Serves some pages over plain HTTP, on its own thread. Slow and excess connections are closed. One thread opens and
 * closes the port.
 */
public final class HttpPort implements AutoCloseable {
    /** The maximum number of open HTTP connections. A further one displaces the oldest of the host that has most. */
    static final int MAX_CONNECTIONS = 64;
    /** An HTTP connection is closed after this time, whether or not its request has been answered. */
    static final long CONNECTION_TIMEOUT_SECONDS = 10;

    private static final int MAX_LINE_BYTES = 1_024;
    private static final int MAX_HEADERS_BYTES = 8 * 1_024;
    private static final int MAX_BODY_BYTES = 1_024;

    private final Ports ports = new Ports("ticketing-metrics");
    private final EventLoop thread = ports.thread();
    private final HttpPages pages;
    private final ChannelGroup connections = ports.connections();
    private final Seats seats = new Seats(0, MAX_CONNECTIONS);

    /** Creates the port, which is not open yet. */
    public HttpPort(HttpPages pages) {
        this.pages = pages;
    }

    /**
     * Opens the port, and returns its address, in which port 0 is replaced by the actual port.
     *
     * @throws IOException with a message for the user
     */
    public HostPort open(HostPort asked) throws IOException {
        return ports.open(asked, "the metrics port", "--metrics HOST:PORT", this::prepare);
    }

    EventLoop thread() {
        return thread;
    }

    private void prepare(Channel channel) {
        Visitor visitor = new Visitor(channel);
        var _ = seats.take(channel, visitor);
        connections.add(channel);
        var limit = thread.schedule(visitor::dismiss, CONNECTION_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        channel.closeFuture().addListener(_ -> limit.cancel(false));
        channel.pipeline()
                .addLast(
                        new HttpServerCodec(new HttpDecoderConfig()
                                .setMaxInitialLineLength(MAX_LINE_BYTES)
                                .setMaxHeaderSize(MAX_HEADERS_BYTES)),
                        new HttpObjectAggregator(MAX_BODY_BYTES, true),
                        new PageHandler(pages));
    }

    private record Visitor(Channel channel) implements Seats.Occupant {
        @Override
        public Object kind() {
            return Visitor.class;
        }

        @Override
        public void dismiss() {
            var _ = channel.close();
        }
    }

    @Override
    public void close() {
        ports.close();
    }
}
