package io.ticketing.server.metrics;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.group.ChannelGroup;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.net.Ports;
import io.ticketing.server.net.Seats;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Serves metrics and health checks over plain HTTP, on its own thread. Responses are built from periodically sampled
 * values and never wait for the lock table's thread. Slow and excess connections are closed. One thread opens and
 * closes the port.
 */
public final class MetricsPort implements AutoCloseable {
    /** The maximum number of open HTTP connections. A further one displaces the oldest of the host that has most. */
    static final int MAX_CONNECTIONS = 64;
    /** An HTTP connection is closed after this time, whether or not its request has been answered. */
    static final long CONNECTION_TIMEOUT_SECONDS = 10;

    private static final long SAMPLE_EVERY_MILLIS = 1_000;
    private static final int MAX_LINE_BYTES = 1_024;
    private static final int MAX_HEADERS_BYTES = 8 * 1_024;
    private static final int MAX_BODY_BYTES = 1_024;

    private final Ports ports = new Ports("ticketing-metrics");
    private final EventLoop thread = ports.thread();
    private final ServerReport report;
    private final HttpPages pages;
    private final ChannelGroup connections = ports.connections();
    private final Seats seats = new Seats(0, MAX_CONNECTIONS);
    private volatile Optional<HostPort> address = Optional.empty();

    public MetricsPort(ServerReport report, Clocks clocks) {
        this.report = report;
        this.pages = new HttpPages(report, clocks.nanoTime());
    }

    /** Opens the port and starts collecting metrics. */
    public void open(HostPort asked) throws IOException {
        address = Optional.of(ports.open(asked, "the metrics port", "--metrics HOST:PORT", this::prepare));
        report.sampler.start();
        var _ = thread.scheduleAtFixedRate(
                report.sampler::requestSample, 0, SAMPLE_EVERY_MILLIS, TimeUnit.MILLISECONDS);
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

    /** Returns the bound address, or empty if the port has not been opened. */
    public Optional<HostPort> address() {
        return address;
    }

    /** Records that the server now serves clients. */
    public void serving() {
        report.setPhase(ServerPhase.SERVING);
    }

    /** Makes the readiness check fail from now on, so that no more clients are sent to the stopping server. */
    public void stopping() {
        report.setPhase(ServerPhase.STOPPING);
    }

    @Override
    public void close() {
        ports.close();
    }
}
