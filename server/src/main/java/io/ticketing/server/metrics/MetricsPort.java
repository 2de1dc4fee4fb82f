package io.ticketing.server.metrics;

import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.expiry.ExpiryWatch;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.FrontEndFigures;
import io.ticketing.server.loop.LockService;
import io.ticketing.server.loop.RowCounts;
import io.ticketing.server.net.BindOutcome;
import io.ticketing.server.net.Ports;
import io.ticketing.server.net.Transport;
import io.ticketing.server.observer.NodeFacts;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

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

    private final Transport transport;
    private final EventLoopGroup threads;
    private final EventLoop thread;
    private final Sampler sampler;
    private final ServerReport vitals;
    private final Pages pages;
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
    private volatile Optional<HostPort> address = Optional.empty();

    /**
     * A port that is not open yet.
     *
     * @param observers how many look at the server; from any thread
     * @param log of a node of a cluster, once it is open; from any thread, may read the disk
     */
    public MetricsPort(
            Transport transport,
            LockService loop,
            Clocks clocks,
            FrontEndFigures frontEnds,
            RowCounts rows,
            NodeFacts node,
            IntSupplier observers,
            Supplier<Optional<LogFacts>> log,
            ExpiryWatch expiry,
            String version) {
        this.transport = transport;
        this.threads = transport.threads("ticketing-metrics", 1);
        this.thread = threads.next();
        this.sampler = new Sampler(loop, frontEnds, rows, node);
        this.vitals = new ServerReport(sampler, observers, log, expiry, clocks, version);
        this.pages = new Pages(vitals, clocks.nanoTime());
    }

    /** Opens the port and begins to count. */
    public BindOutcome open(HostPort asked) {
        BindOutcome outcome = Ports.bind(
                transport,
                threads,
                asked,
                new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        prepare(channel);
                    }
                },
                "the metrics port",
                "--metrics HOST:PORT");
        if (outcome instanceof BindOutcome.Bound bound) {
            address = Optional.of(bound.address());
            connections.add(bound.channel());
            sampler.start();
            var _ = thread.scheduleAtFixedRate(sampler::ask, 0, SAMPLE_EVERY_MILLIS, TimeUnit.MILLISECONDS);
        }
        return outcome;
    }

    private void prepare(Channel channel) {
        if (connections.size() > MAX_CONNECTIONS) {
            var _ = channel.close();
            return;
        }
        connections.add(channel);
        var limit = thread.schedule(() -> channel.close(), LONGEST_SECONDS, TimeUnit.SECONDS);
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
        vitals.become(ServerPhase.SERVING);
    }

    /** From now on whoever asks is told that the server ends, and should send no more clients. */
    public void stopping() {
        vitals.become(ServerPhase.STOPPING);
    }

    @Override
    public void close() {
        connections.close().awaitUninterruptibly();
        threads.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
