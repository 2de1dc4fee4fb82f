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
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Serves metrics and health in plain HTTP, on a thread of its own. Whoever asks is answered from samples; whoever is slow, or
 * one of too many, is hung up on. Opened and closed by one thread.
 */
public final class MetricsPort implements AutoCloseable {
    /** One more connection is closed at once. */
    static final int MAX_CONNECTIONS = 64;
    /** After this a connection is closed, answered or not. */
    static final long LONGEST_SECONDS = 10;

    private static final long SAMPLE_EVERY_MILLIS = 1_000;
    private static final int LONGEST_LINE_BYTES = 1_024;
    private static final int LONGEST_HEADERS_BYTES = 8 * 1_024;
    private static final int LONGEST_BODY_BYTES = 1_024;

    private final Ports ports = new Ports("ticketing-metrics");
    private final EventLoop thread = ports.thread();
    private final ServerReport report;
    private final Pages pages;
    private final ChannelGroup connections = ports.connections();
    private volatile Optional<HostPort> address = Optional.empty();

    /** A port that is not open yet. */
    public MetricsPort(ServerReport report, Clocks clocks) {
        this.report = report;
        this.pages = new Pages(report, clocks.nanoTime());
    }

    /** Opens the port and begins to count. */
    public void open(HostPort asked) throws IOException {
        address = Optional.of(ports.open(asked, "the metrics port", "--metrics HOST:PORT", this::prepare));
        report.sampler.start();
        var _ = thread.scheduleAtFixedRate(report.sampler::ask, 0, SAMPLE_EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void prepare(Channel channel) {
        if (connections.size() >= MAX_CONNECTIONS) {
            var _ = channel.close();
            return;
        }
        connections.add(channel);
        Runnable hangUp = () -> {
            var _ = channel.close();
        };
        var limit = thread.schedule(hangUp, LONGEST_SECONDS, TimeUnit.SECONDS);
        channel.closeFuture().addListener(_ -> limit.cancel(false));
        channel.pipeline()
                .addLast(
                        new HttpServerCodec(new HttpDecoderConfig()
                                .setMaxInitialLineLength(LONGEST_LINE_BYTES)
                                .setMaxHeaderSize(LONGEST_HEADERS_BYTES)),
                        new HttpObjectAggregator(LONGEST_BODY_BYTES, true),
                        new PageHandler(pages));
    }

    /** Where it is open, with the port that was taken where 0 was asked for; empty while it is not. */
    public Optional<HostPort> address() {
        return address;
    }

    /** From now on clients are served. */
    public void serving() {
        report.become(ServerPhase.SERVING);
    }

    /** From now on whoever asks is told that the server ends, and should send no more clients. */
    public void stopping() {
        report.become(ServerPhase.STOPPING);
    }

    @Override
    public void close() {
        ports.close();
    }
}
