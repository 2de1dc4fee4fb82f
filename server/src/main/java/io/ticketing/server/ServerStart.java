package io.ticketing.server;

import io.netty.channel.EventLoopGroup;
import io.ticketing.observer.proto.Limits;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.expiry.ExpiryWatch;
import io.ticketing.server.frontend.FrontEnd;
import io.ticketing.server.frontend.FrontEndContext;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.ConnectionLog;
import io.ticketing.server.loop.FrontEndFigures;
import io.ticketing.server.loop.LoopThread;
import io.ticketing.server.loop.NettyLoopThread;
import io.ticketing.server.loop.RowCounts;
import io.ticketing.server.metrics.MetricsPort;
import io.ticketing.server.net.BindOutcome;
import io.ticketing.server.net.CalmLog;
import io.ticketing.server.net.ServerTls;
import io.ticketing.server.net.Transport;
import io.ticketing.server.observer.ObserverPort;
import java.security.SecureRandom;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Puts a server together and opens its ports. */
final class ServerStart {
    private final ServerConfig config;
    private final Optional<ServerTls> tls;
    private final ServingMode mode;
    private final FrontEndFigures figures = new FrontEndFigures();
    private final RowCounts rows = new RowCounts();
    private final ClientPorts ports;
    private final ObserverPort observerPort;
    private final Optional<MetricsPort> metricsPort;
    private final FrontEndContext frontEnds;
    private final String serverId;

    ServerStart(ServerConfig config, Optional<ServerTls> tls, ExpiryWatch expiry, Clocks clocks, SecureRandom random) {
        this.config = config;
        this.tls = tls;
        this.serverId = Long.toUnsignedString(random.nextLong(), 36);
        Transport transport = Transport.nio();
        EventLoopGroup threads = transport.threads("ticketing-loop", 1);
        this.mode = modeOf(config, new NettyLoopThread(threads.next()), clocks);
        this.ports = new ClientPorts(transport, threads);
        this.observerPort = new ObserverPort(
                transport, mode.loop(), clocks, figures, rows, mode.facts(), config.observerToken(), tls);
        this.metricsPort = config.metrics().map(_ -> metricsPort(transport, expiry, clocks));
        this.frontEnds = new FrontEndContext(
                mode.loop(),
                config.limits(),
                config.clientToken(),
                random,
                figures,
                ports.connections(),
                new CalmLog(LoggerFactory.getLogger(TicketingServer.class), clocks.nanoTime()));
    }

    private static ServingMode modeOf(ServerConfig config, LoopThread thread, Clocks clocks) {
        return config.cluster()
                .<ServingMode>map(place -> new ClusterMode(place, config.limits(), thread, clocks))
                .orElseGet(() -> new SingleMode(config.limits(), thread, clocks));
    }

    private MetricsPort metricsPort(Transport transport, ExpiryWatch expiry, Clocks clocks) {
        return new MetricsPort(
                transport,
                mode.loop(),
                clocks,
                figures,
                rows,
                mode.facts(),
                observerPort::observerCount,
                mode::log,
                expiry,
                ServerVersion.text());
    }

    /** A node joins the others last: one without client ports must not lead them. */
    StartOutcome run() {
        mode.loop().execute(() -> {
            mode.loop().watch(rows);
            mode.loop().watch(new ConnectionLog());
        });
        TicketingServer server = new TicketingServer(mode, figures, rows, ports, observerPort, metricsPort, tls);
        Optional<String> problem = openMetricsPort()
                .or(this::openObserverPort)
                .or(this::openListeners)
                .or(mode::start);
        if (problem.isPresent()) {
            server.close();
            return new StartOutcome.Failed(problem.get());
        }
        metricsPort.ifPresent(MetricsPort::serving);
        return new StartOutcome.Started(server);
    }

    /** Opened first, so that a long start can be watched. */
    private Optional<String> openMetricsPort() {
        return metricsPort.flatMap(port -> problemOf(port.open(config.metrics().orElseThrow())));
    }

    /** Opened early, so that observers miss nothing; what went wrong, or empty. */
    private Optional<String> openObserverPort() {
        return config.observer().flatMap(address -> problemOf(observerPort.open(address, this::welcome)));
    }

    private Optional<String> openListeners() {
        return config.listeners().stream()
                .flatMap(listener -> problemOf(ports.open(listener, frontEndOf(listener))).stream())
                .findFirst();
    }

    private static Optional<String> problemOf(BindOutcome outcome) {
        return outcome instanceof BindOutcome.Failed failed ? Optional.of(failed.problem()) : Optional.empty();
    }

    private Welcome.Builder welcome() {
        Welcome.Builder welcome = Welcome.newBuilder()
                .setServerVersion(ServerVersion.text())
                .setServerId(serverId)
                .setLimits(limits());
        mode.introduce(welcome, ports.listeners(), observerPort.address().map(HostPort::toString), tls.isPresent());
        return welcome;
    }

    private Limits limits() {
        LockLimits limits = config.limits();
        return Limits.newBuilder()
                .setWaitersPerKey(limits.waitersPerKey())
                .setWaiters(limits.waiters())
                .setKeys(limits.keys())
                .setConnections(limits.connections())
                .setPipelinedPerConnection(limits.pipelinedPerConnection())
                .build();
    }

    private FrontEnd frontEndOf(Listener listener) {
        return new FrontEnd(frontEnds, mode.wireOf(listener), tls);
    }
}
