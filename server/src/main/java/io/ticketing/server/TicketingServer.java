package io.ticketing.server;

import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.Limits;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.auth.AcceptedTokens;
import io.ticketing.server.auth.MonitorPass;
import io.ticketing.server.auth.TokenReloader;
import io.ticketing.server.certificate.CertificateDates;
import io.ticketing.server.certificate.CertificateMonitor;
import io.ticketing.server.cluster.TokenFloor;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.config.ServerVersion;
import io.ticketing.server.frontend.ConnectionsByToken;
import io.ticketing.server.frontend.FrontEnd;
import io.ticketing.server.frontend.FrontEndContext;
import io.ticketing.server.history.HistoryLimits;
import io.ticketing.server.journal.JournalAccess;
import io.ticketing.server.journal.ServerJournal;
import io.ticketing.server.journal.ServiceId;
import io.ticketing.server.loop.AbstractLockLoop;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.ConnectionLog;
import io.ticketing.server.loop.FrontEndCounters;
import io.ticketing.server.loop.HeapEstimator;
import io.ticketing.server.loop.LoopThread;
import io.ticketing.server.loop.NettyLoopThread;
import io.ticketing.server.loop.RowCounts;
import io.ticketing.server.metrics.MetricsPort;
import io.ticketing.server.metrics.ServerReport;
import io.ticketing.server.net.FileHandles;
import io.ticketing.server.net.Ports;
import io.ticketing.server.net.RateLimitedLog;
import io.ticketing.server.net.ServerTls;
import io.ticketing.server.net.TransientStartException;
import io.ticketing.server.observer.MonitorSite;
import io.ticketing.server.observer.ObserverPort;
import io.ticketing.server.observer.StatisticsSource;
import io.ticketing.server.raft.RaftNode;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A single server or a cluster node, with its client ports, the loop that handles their lock requests, and the
 * read-only observer port for monitoring. This class is thread-safe.
 */
public final class TicketingServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TicketingServer.class);

    private final ServerConfig config;
    private final ServingMode mode;
    private final LoopSupervisor supervisor;
    private final StatisticsSource figures;
    private final Ports ports = new Ports("ticketing-loop");
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final BuiltInMonitors monitors;
    private final ServerJournal journal;
    private final ObserverPort observerPort;
    private final Optional<MetricsPort> metricsPort;
    private final Optional<ServerTls> tls;
    private final Optional<TokenReloader> namedTokens;
    private final Supplier<AcceptedTokens> clientTokens;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile long service;

    private TicketingServer(
            ServerConfig config,
            Optional<ServerTls> tls,
            Optional<TokenReloader> namedTokens,
            CertificateMonitor expiry,
            Clocks clocks) {
        this.config = config;
        this.tls = tls;
        this.namedTokens = namedTokens;
        LoopThread thread = new NettyLoopThread(ports.thread());
        monitors = new BuiltInMonitors(config, tls, this::log);
        mode = modeOf(config, thread, clocks, monitors::ownPass);
        supervisor = new LoopSupervisor(mode.loop(), mode::log, config.log().isPresent());
        figures = new StatisticsSource(mode.loop(), new FrontEndCounters(), new RowCounts(), mode.facts());
        AcceptedTokens unnamed = AcceptedTokens.only(config.clientToken());
        clientTokens = () -> namedTokens.map(TokenReloader::accepted).orElse(unnamed);
        boolean asksClients = namedTokens.isPresent() || !config.clientToken().isNone();
        JournalAccess access = new JournalAccess(
                config.monitorToken(),
                config.observerToken(),
                asksClients ? Optional.of(clientTokens) : Optional.empty(),
                monitors::tokens);
        journal = new ServerJournal(
                access, config.historyDirectory(), config.dataDirectory(), () -> service, ServerVersion.text(), clocks);
        observerPort = new ObserverPort(
                figures, clocks, HeapEstimator.of(config), config.observerToken(), tls, expiry, journal.service());
        metricsPort = config.metrics()
                .map(_ -> new ServerReport(
                        figures,
                        observerPort::observerCount,
                        mode::log,
                        expiry,
                        () -> namedTokens.filter(TokenReloader::isStale).isPresent(),
                        journal.service()::isDiskFailing,
                        clocks,
                        ServerVersion.text()))
                .map(report -> new MetricsPort(report, clocks));
    }

    private Optional<RaftNode> log() {
        return mode.log();
    }

    private static ServingMode modeOf(
            ServerConfig config, LoopThread thread, Clocks clocks, Supplier<MonitorPass> pass) {
        Optional<ClusterConfig> log = config.log();
        if (log.isEmpty()) {
            TokenFloor floor = TokenFloor.of(config.settings().get(ServerSettings.CONSECUTIVE_TOKENS), clocks);
            return new InMemorySingleMode(config.limits(), floor, thread, clocks);
        }
        return log.get().isSingleServer()
                ? new DurableSingleMode(log.get(), config, thread, clocks)
                : new ClusterMode(log.get(), config.limits(), thread, clocks, pass);
    }

    /** Starts a server that uses the system clocks. */
    public static StartOutcome start(ServerConfig config) {
        return start(config, Clocks.system(), new SecureRandom());
    }

    /**
     * Starts a server. When this returns, either all ports are open or none is.
     *
     * @param random the source of handshake nonces
     */
    public static StartOutcome start(ServerConfig config, Clocks clocks, SecureRandom random) {
        return start(config, clocks, random, Optional.empty());
    }

    /**
     * Starts a server and plays the simulation on it, so that the server has a history when this method returns. The
     * server must keep its locks in memory, and must have an observer port and memory for a history.
     */
    public static StartOutcome startAfter(Simulation simulation, ServerConfig config, Clocks clocks) {
        return start(config, clocks, new SecureRandom(), Optional.of(simulation));
    }

    private static StartOutcome start(
            ServerConfig config, Clocks clocks, SecureRandom random, Optional<Simulation> simulation) {
        try {
            Optional<TokenReloader> namedTokens = config.tokenDirectory().isPresent()
                    ? Optional.of(TokenReloader.open(config.tokenDirectory().get(), config.clientToken()))
                    : Optional.empty();
            List<CertificateDates> authorities = CertificateDates.ofAuthorities(config);
            Optional<ServerTls> tls = config.tls().isPresent()
                    ? Optional.of(ServerTls.open(config.tls().get()))
                    : Optional.empty();
            CertificateMonitor expiry =
                    new CertificateMonitor(() -> tls.map(ServerTls::chain).orElse(List.of()), authorities, clocks);
            tls.ifPresent(open -> open.watch(expiry::logDue));
            FileHandles handles = FileHandles.ofThisProcess();
            handles.shortageFor(config.limits()).ifPresent(LOG::warn);
            HeapEstimator.of(config).shortageToHold(config.limits().keys()).ifPresent(LOG::warn);
            ServerConfig fitted = config.withLimits(handles.fit(config.limits()));
            return new TicketingServer(fitted, tls, namedTokens, expiry, clocks).open(clocks, random, simulation);
        } catch (IOException unusable) {
            return new StartOutcome.Failed(
                    String.valueOf(unusable.getMessage()), unusable instanceof TransientStartException);
        }
    }

    /**
     * Opens the ports. The metrics port opens first, so that a slow start can be monitored. The observer port collects
     * events from before the client ports open, and lets observers in last.
     */
    private StartOutcome open(Clocks clocks, SecureRandom random, Optional<Simulation> simulation) throws IOException {
        loop().execute(() -> List.of(rowCounts(), new ConnectionLog()).forEach(loop()::watch));
        loop().keepReserve();
        // A simulation is one long task, which would count as a hang.
        if (simulation.isEmpty()) {
            supervisor.start();
        }
        String serverId = Long.toUnsignedString(random.nextLong(), 36);
        try {
            if (metricsPort.isPresent()) {
                metricsPort.get().open(config.metrics().orElseThrow());
            }
            mode.beforePortsOpen();
            if (config.observer().isPresent()) {
                service = identifyService();
                observerPort.open(config.observer().get(), "--observer HOST:PORT", () -> welcome(serverId));
                journal.watch(loop(), figures::raftState, slot());
            }
            openListeners(new RateLimitedLog(LOG, clocks.nanoTime()), random);
            if (config.observer().isPresent()) {
                journal.start(slot());
            }
            observerPort.address().ifPresent(observer -> mode.observedAt(observer, addresses()));
            observerPort.start(
                    HistoryLimits.of(config),
                    welcome(serverId).build(),
                    simulation.map(played -> () -> advance(played)));
            simulation.ifPresent(_ -> supervisor.start());
            mode.afterPortsOpen();
        } catch (IOException failed) {
            close();
            throw failed;
        }
        metricsPort.ifPresent(MetricsPort::serving);
        return new StartOutcome.Started(this);
    }

    private long identifyService() {
        return config.cluster()
                .map(cluster -> ServiceId.of(
                        HexFormat.of().formatHex(cluster.fingerprint().bytes())))
                .or(() -> config.dataDirectory().map(ServiceId::ofDataDirectory))
                .orElseGet(() -> ServiceId.ofPlace(
                        "port " + config.listeners().getFirst().address().port()));
    }

    private boolean advance(Simulation simulation) {
        boolean hasMore = simulation.advance(this);
        journal.sampleNow();
        return hasMore;
    }

    private int slot() {
        return config.cluster().map(ClusterConfig::slot).orElse(0);
    }

    private void openListeners(RateLimitedLog log, SecureRandom random) throws IOException {
        ConnectionsByToken authenticated = new ConnectionsByToken(loop());
        namedTokens.ifPresent(reloader -> reloader.watch(authenticated));
        FrontEndContext context = new FrontEndContext(
                loop(), config.limits(), clientTokens, authenticated, random, figures(), ports.connections(), log);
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
                .setServerVersion(ServerVersion.text())
                .setServerId(serverId)
                .setService(service)
                .setKeepsLocks(config.log().isPresent())
                .setExactHolders(true)
                .setLimits(limits());
        mode.addNodeAddresses(welcome, addresses(), observerPort.address().map(HostPort::toString), tls.isPresent());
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

    /** Returns the client ports in configuration order, with port 0 replaced by the port that was bound. */
    public List<Listener> addresses() {
        return List.copyOf(listeners);
    }

    /** Returns the address of the read-only port for observers, or empty if that port is turned off. */
    public Optional<HostPort> observerAddress() {
        return observerPort.address();
    }

    /** Returns what a built-in monitor needs to know now. The server must have an observer port. */
    public MonitorSite monitorSite() {
        return monitors.site(
                listeners.getFirst(),
                observerAddress().orElseThrow(),
                journal.service().judge());
    }

    /** Returns the address that serves metrics and health checks, or empty if it is turned off. */
    public Optional<HostPort> metricsAddress() {
        return metricsPort.flatMap(MetricsPort::address);
    }

    /**
     * Adds entries to the journal as they are, for a program that embeds the server. It needs no token and does not wait.
     * An observer that asks for the journal afterwards gets the entries.
     */
    public void addToJournal(List<JournalEntry> entries) {
        journal.add(entries);
    }

    /** Returns the loop that handles the lock requests of all client ports. */
    public AbstractLockLoop loop() {
        return mode.loop();
    }

    /** Returns the connection counters of the client ports. Read them only on the loop thread. */
    public FrontEndCounters figures() {
        return figures.frontEnds();
    }

    /** Returns this server's role, term, leader, log indexes and state checksum. Call it only on the loop thread. */
    public NodeFigures.Builder raftState() {
        return figures.raftState();
    }

    /**
     * Returns how often each numbered row of the specification has been applied. Read the counts only on the loop
     * thread.
     */
    public RowCounts rowCounts() {
        return figures.rows();
    }

    /**
     * Returns a future that completes with a message for the user if the server fails fatally, because it ran out of
     * memory, hangs, cannot read or write its log, or has lost its files. The caller must then close the server. A loss that
     * {@link #close} discovers completes the future too.
     */
    public CompletionStage<String> broken() {
        return mode.broken();
    }

    /**
     * Returns whether the server has lost its files and could not leave the note that makes a restart fail. Its process
     * must not exit by itself then, because a service manager would start it again without its locks. The answer is
     * final once the server is closed.
     */
    public boolean isUnsafeToRestart() {
        return mode.isUnsafeToRestart();
    }

    /**
     * Shuts the server down. It delivers the grants that it has made, transfers leadership if it leads a cluster, stops
     * accepting connections, and freezes the lock table. It then tells waiters that their requests had no effect, and
     * closes all connections. Each step waits for a few seconds at most.
     *
     * <p>A second call does nothing. Do not call this on the loop thread.
     */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            metricsPort.ifPresent(MetricsPort::stopping);
            namedTokens.ifPresent(TokenReloader::close);
            supervisor.close();
            if (supervisor.isHung()) {
                closeWithoutLoop();
                return;
            }
            mode.prepareToStop();
            ports.stopAccepting();
            loop().execute(loop()::stop);
            journal.stopWatching();
            mode.close();
            if (mode instanceof SingleMode) {
                // Send the final state now. Observers cannot get it from another node, and the thread that reads the
                // lock table stops when the ports close.
                observerPort.sendFinalState();
            }
            loop().dropReserve();
            ports.drain();
            journal.close();
            // The observer port reads the lock table until it closes, and that table's thread ends with the client
            // ports.
            observerPort.close();
            ports.close();
            metricsPort.ifPresent(MetricsPort::close);
            tls.ifPresent(ServerTls::close);
        }
    }

    /** Saves what can be saved. The client ports belong to the hung thread, so they close only with the process. */
    private void closeWithoutLoop() {
        loop().execute(loop()::stop);
        mode.close();
        journal.close();
        metricsPort.ifPresent(MetricsPort::close);
        tls.ifPresent(ServerTls::close);
    }
}
