package io.ticketing.server;

import io.ticketing.observer.proto.Limits;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.certificate.CertificateDates;
import io.ticketing.server.certificate.CertificateWatch;
import io.ticketing.server.cluster.TokenFloor;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.frontend.FrontEnd;
import io.ticketing.server.frontend.FrontEndContext;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.ConnectionLog;
import io.ticketing.server.loop.FrontEndFigures;
import io.ticketing.server.loop.HeapRoom;
import io.ticketing.server.loop.LockService;
import io.ticketing.server.loop.LoopThread;
import io.ticketing.server.loop.NettyLoopThread;
import io.ticketing.server.loop.RowCounts;
import io.ticketing.server.metrics.MetricsPort;
import io.ticketing.server.metrics.ServerReport;
import io.ticketing.server.net.FileHandles;
import io.ticketing.server.net.Ports;
import io.ticketing.server.net.RateLimitedLog;
import io.ticketing.server.net.ServerTls;
import io.ticketing.server.net.TransientFailure;
import io.ticketing.server.observer.FiguresSource;
import io.ticketing.server.observer.ObserverPort;
import io.ticketing.server.past.PastLimits;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A server, alone or a node of a cluster: its listeners, one loop behind all of them, and the observer port. Thread-safe.
 */
public final class TicketingServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TicketingServer.class);

    private final ServerConfig config;
    private final ServingMode mode;
    private final FiguresSource figures;
    private final Ports ports = new Ports("ticketing-loop");
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final ObserverPort observerPort;
    private final Optional<MetricsPort> metricsPort;
    private final Optional<ServerTls> tls;
    private final AtomicBoolean closed = new AtomicBoolean();

    private TicketingServer(ServerConfig config, Optional<ServerTls> tls, CertificateWatch expiry, Clocks clocks) {
        this.config = config;
        this.tls = tls;
        LoopThread thread = new NettyLoopThread(ports.thread());
        mode = modeOf(config, thread, clocks);
        figures = new FiguresSource(mode.loop(), new FrontEndFigures(), new RowCounts(), mode.facts());
        observerPort = new ObserverPort(figures, clocks, HeapRoom.of(config), config.observerToken(), tls);
        metricsPort = config.metrics()
                .map(_ -> new ServerReport(figures, observerPort::observerCount, mode::log, expiry, clocks, version()))
                .map(report -> new MetricsPort(report, clocks));
    }

    private static ServingMode modeOf(ServerConfig config, LoopThread thread, Clocks clocks) {
        Optional<ClusterConfig> log = config.log();
        if (log.isEmpty()) {
            TokenFloor floor = TokenFloor.of(config.settings().get(ServerSettings.CONSECUTIVE_TOKENS), clocks);
            return new InMemorySingleMode(config.limits(), floor, thread, clocks);
        }
        return log.get().isSingleServer()
                ? new DurableSingleMode(log.get(), config.limits(), thread, clocks)
                : new ClusterMode(log.get(), config.limits(), thread, clocks);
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
            CertificateWatch expiry =
                    new CertificateWatch(() -> tls.map(ServerTls::chain).orElse(List.of()), authorities, clocks);
            tls.ifPresent(open -> open.watch(expiry::logDue));
            FileHandles handles = FileHandles.ofThisProcess();
            handles.shortageFor(config.limits()).ifPresent(LOG::warn);
            HeapRoom.of(config).shortageToHold(config.limits().keys()).ifPresent(LOG::warn);
            ServerConfig fitted = config.withLimits(handles.fit(config.limits()));
            return new TicketingServer(fitted, tls, expiry, clocks).open(clocks, random);
        } catch (IOException unusable) {
            return new StartOutcome.Failed(String.valueOf(unusable.getMessage()), unusable instanceof TransientFailure);
        }
    }

    /** Metrics come first, so that a long start can be watched, and observers before clients, so that they miss nothing. */
    private StartOutcome open(Clocks clocks, SecureRandom random) throws IOException {
        loop().execute(() -> List.of(rows(), new ConnectionLog()).forEach(loop()::watch));
        loop().keepReserve();
        loop().execute(() -> breakAtTheEndOf(Thread.currentThread()));
        String serverId = Long.toUnsignedString(random.nextLong(), 36);
        try {
            if (metricsPort.isPresent()) {
                metricsPort.get().open(config.metrics().orElseThrow());
            }
            mode.beforePortsOpen();
            if (config.observer().isPresent()) {
                observerPort.open(config.observer().get(), () -> welcome(serverId));
            }
            openListeners(new RateLimitedLog(LOG, clocks.nanoTime()), random);
            observerPort.keepPast(
                    PastLimits.of(config.settings()), welcome(serverId).build());
            mode.afterPortsOpen();
        } catch (IOException failed) {
            close();
            throw failed;
        }
        metricsPort.ifPresent(MetricsPort::serving);
        return new StartOutcome.Started(this);
    }

    /** Netty ends a loop whose own work finds no memory. Only a thread that waits for that already needs none to notice it. */
    private void breakAtTheEndOf(Thread loopThread) {
        Thread.ofPlatform().daemon().name("ticketing-loop-end").start(() -> {
            try {
                loopThread.join();
                if (!closed.get()) {
                    loop().ranOutOfMemory(null);
                }
            } catch (InterruptedException ending) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void openListeners(RateLimitedLog log, SecureRandom random) throws IOException {
        FrontEndContext context = new FrontEndContext(
                loop(), config.limits(), config.clientToken(), random, figures(), ports.connections(), log);
        for (Listener listener : config.listeners()) {
            String wire = listener.wire().label();
            FrontEnd frontEnd = new FrontEnd(context, mode.wireOf(listener), tls);
            HostPort bound = ports.open(
                    listener.address(),
                    "the " + wire + " listener",
                    "--listen " + wire + "=HOST:PORT",
                    channel -> channel.pipeline().addLast(frontEnd));
            listeners.add(listener.boundTo(bound.port()));
        }
    }

    private Welcome.Builder welcome(String serverId) {
        Welcome.Builder welcome = Welcome.newBuilder()
                .setServerVersion(version())
                .setServerId(serverId)
                .setKeepsLocks(config.log().isPresent())
                .setLimits(limits());
        mode.introduce(welcome, addresses(), observerPort.address().map(HostPort::toString), tls.isPresent());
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

    /** From the jar's manifest, which classes alone do not have. */
    public static String version() {
        return Objects.requireNonNullElse(TicketingServer.class.getPackage().getImplementationVersion(), "development");
    }

    /** The listeners in the configuration's order, with the ports that were taken where 0 was asked for. */
    public List<Listener> addresses() {
        return List.copyOf(listeners);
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
        return figures.frontEnds();
    }

    /** What it says of its place among others: role, term, leader, indexes, checksum; to be read on the loop. */
    public NodeFigures.Builder place() {
        return figures.place();
    }

    /** How often each row was carried out; to be read on the loop. */
    public RowCounts rows() {
        return figures.rows();
    }

    /**
     * Completes, with a sentence for people, if this server cannot go on: one out of memory, or one whose log cannot be written or read. The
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
            mode.handOverLeadership();
            ports.stopAccepting();
            loop().execute(loop()::stop);
            mode.close();
            if (mode instanceof SingleMode) {
                // No other node can tell them, and the loop that reads the table ends with the ports.
                observerPort.sendFinalState();
            }
            loop().dropReserve();
            ports.drain();
            ports.close();
            observerPort.close();
            metricsPort.ifPresent(MetricsPort::close);
            tls.ifPresent(ServerTls::close);
        }
    }
}
