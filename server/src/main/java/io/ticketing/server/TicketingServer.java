package io.ticketing.server;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.expiry.CertificateDates;
import io.ticketing.server.expiry.ExpiryWatch;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.FrontEndFigures;
import io.ticketing.server.loop.LockService;
import io.ticketing.server.loop.RowCounts;
import io.ticketing.server.metrics.MetricsPort;
import io.ticketing.server.net.FileHandles;
import io.ticketing.server.net.ServerTls;
import io.ticketing.server.observer.ObserverPort;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;

/**
 * A server, alone or a node of a cluster: its listeners, one loop behind all of them, and the observer port. Thread-safe.
 */
public final class TicketingServer implements AutoCloseable {
    private final ServingMode mode;
    private final FrontEndFigures figures;
    private final RowCounts rows;
    private final ClientPorts ports;
    private final ObserverPort observerPort;
    private final Optional<MetricsPort> metricsPort;
    private final Optional<ServerTls> tls;
    private final AtomicBoolean closed = new AtomicBoolean();

    TicketingServer(
            ServingMode mode,
            FrontEndFigures figures,
            RowCounts rows,
            ClientPorts ports,
            ObserverPort observerPort,
            Optional<MetricsPort> metricsPort,
            Optional<ServerTls> tls) {
        this.mode = mode;
        this.figures = figures;
        this.rows = rows;
        this.ports = ports;
        this.observerPort = observerPort;
        this.metricsPort = metricsPort;
        this.tls = tls;
    }

    /** Starts a server with the machine's clocks. */
    public static StartOutcome start(ServerConfig config) {
        return start(config, Clocks.system(), new SecureRandom());
    }

    /**
     * Starts a server. Returns when every port is open, or none.
     *
     * @param random the nonces of handshakes
     */
    public static StartOutcome start(ServerConfig config, Clocks clocks, SecureRandom random) {
        try {
            List<CertificateDates> authorities = CertificateDates.ofAuthorities(config);
            Optional<ServerTls> tls = config.tls().isPresent()
                    ? Optional.of(ServerTls.open(config.tls().get()))
                    : Optional.empty();
            ExpiryWatch expiry =
                    new ExpiryWatch(() -> tls.map(ServerTls::chain).orElse(List.of()), authorities, clocks);
            tls.ifPresent(open -> open.watch(expiry::logDue));
            FileHandles handles = FileHandles.ofThisProcess();
            handles.shortageFor(config.limits()).ifPresent(LoggerFactory.getLogger(TicketingServer.class)::warn);
            return new ServerStart(config.withLimits(handles.fit(config.limits())), tls, expiry, clocks, random).run();
        } catch (IOException unusable) {
            return new StartOutcome.Failed(String.valueOf(unusable.getMessage()));
        }
    }

    /** The listeners in the configuration's order, with the ports that were taken where 0 was asked for. */
    public List<Listener> addresses() {
        return ports.listeners();
    }

    /** Where observers connect, or empty without observer port. */
    public Optional<HostPort> observerAddress() {
        return observerPort.address();
    }

    /** Where metrics and health are served, or empty. */
    public Optional<HostPort> metricsAddress() {
        return metricsPort.flatMap(MetricsPort::address);
    }

    /** The loop behind the listeners. */
    public LockService loop() {
        return mode.loop();
    }

    /** What the listeners have seen; to be read on the loop. */
    public FrontEndFigures figures() {
        return figures;
    }

    /** What it says of its place among others: role, term, leader, indexes, checksum; to be read on the loop. */
    public NodeFigures.Builder place() {
        NodeFigures.Builder place = NodeFigures.newBuilder();
        mode.facts().describe(place);
        return place;
    }

    /** How often each row was carried out; to be read on the loop. */
    public RowCounts rows() {
        return rows;
    }

    /**
     * Completes, with a sentence for people, if this server cannot go on: a node whose log cannot be written or read. The
     * owner closes it then.
     */
    public CompletionStage<String> broken() {
        return mode.broken();
    }

    /**
     * Hands leadership over if it leads others, stops accepting, freezes the table (nothing is released or handed over by
     * a server that ends), tells who waits that nothing was done, sends what is written, closes every connection, and waits for that a few seconds at most. A
     * second call does nothing. Not to be called on the loop.
     */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            metricsPort.ifPresent(MetricsPort::stopping);
            mode.takeLeave();
            ports.stopAccepting();
            mode.loop().execute(mode::stop);
            mode.close();
            if (mode instanceof SingleMode) {
                // Its table ends with it, and the loop that reads the table ends with the ports.
                observerPort.sendFinalState();
            }
            ports.close();
            observerPort.close();
            metricsPort.ifPresent(MetricsPort::close);
            tls.ifPresent(ServerTls::close);
        }
    }
}
