package io.ticketing.server.relay.table;

import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.Listener;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.NodeAddress;
import io.ticketing.observer.proto.RelayInfo;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.auth.MonitorToken;
import io.ticketing.server.certificate.CertificateMonitor;
import io.ticketing.server.config.ServerVersion;
import io.ticketing.server.history.HistoryLimits;
import io.ticketing.server.journal.JournalAccess;
import io.ticketing.server.journal.ServerJournal;
import io.ticketing.server.journal.ServiceId;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.HeapEstimator;
import io.ticketing.server.net.ServerTls;
import io.ticketing.server.observer.MonitorSite;
import io.ticketing.server.observer.ObserverPort;
import io.ticketing.server.observer.StatisticsSource;
import io.ticketing.server.relay.RelayRoute;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * The observer ports of a relay, one for each of its client ports. Each port speaks for the node behind its client
 * port, so that observers follow the leader as they do in a cluster. All share one journal. Close these ports before the relay.
 */
public final class RelayObserverPorts implements AutoCloseable {
    /** The memory of the history, which the ports share equally. */
    private static final long HISTORY_BYTES = 64L << 20;

    private static final long HISTORY_DISK_BYTES = 1L << 30;
    private static final Duration HISTORY_AGE = Duration.ofHours(24);
    private static final int HISTORY_EVENTS_PER_SECOND = 12_000;

    private final RelayTable table;
    private final List<RelayRoute> routes;
    private final Settings settings;
    private final long service;
    private final MonitorToken builtInToken = MonitorToken.madeUp();
    private final ServerJournal journal;
    private final List<ObserverPort> ports = new ArrayList<>();
    private final List<HostPort> addresses = new CopyOnWriteArrayList<>();
    private final String processId = Long.toUnsignedString(new SecureRandom().nextLong(), 36);

    /**
     * The settings of the ports.
     *
     * @param addresses where the port of each route listens; port 0 selects a free port
     * @param tls the certificate that the relay presents to clients and observers
     * @param history the directory for the journal and the ports' histories, or empty to keep them only in memory
     * @param clocks the clocks, of which the monotonic one must be the relay's
     */
    public record Settings(
            List<HostPort> addresses,
            ObserverToken token,
            MonitorToken monitorToken,
            Optional<ServerTls> tls,
            Optional<Path> history,
            Clocks clocks) {}

    private RelayObserverPorts(RelayTable table, List<RelayRoute> routes, Settings settings) {
        this.table = table;
        this.routes = routes;
        this.settings = settings;
        long id = ServiceId.ofPlace("relay to " + routes.getFirst().server());
        this.service = id;
        List<MonitorToken> builtIn = List.of(builtInToken);
        JournalAccess access =
                new JournalAccess(settings.monitorToken(), settings.token(), Optional.empty(), () -> builtIn);
        this.journal = new ServerJournal(
                access, settings.history(), Optional.empty(), () -> id, ServerVersion.text(), settings.clocks());
        addresses.addAll(settings.addresses());
    }

    /**
     * Opens all ports or none.
     *
     * @param routes the routes that {@link Relay#open} has returned
     * @throws IOException with a message for the user
     */
    public static RelayObserverPorts open(RelayTable table, List<RelayRoute> routes, Settings settings)
            throws IOException {
        RelayObserverPorts opened = new RelayObserverPorts(table, routes, settings);
        try {
            opened.openAll();
        } catch (IOException failed) {
            opened.close();
            throw failed;
        }
        return opened;
    }

    private void openAll() throws IOException {
        long heapBytes = Runtime.getRuntime().maxMemory();
        long historyBytes = Math.min(HISTORY_BYTES, heapBytes / 4);
        HeapEstimator heap = new HeapEstimator(heapBytes, historyBytes, true);
        CertificateMonitor certificates = new CertificateMonitor(
                () -> settings.tls().map(ServerTls::chain).orElse(List.of()), List.of(), settings.clocks());
        for (int node = 0; node < table.nodeCount(); node++) {
            StatisticsSource figures = table.statisticsOf(node);
            journal.watch(figures.loop(), figures::raftState, node);
        }
        for (int i = 0; i < routes.size(); i++) {
            int node = routes.get(i).node();
            ObserverPort port = new ObserverPort(
                    table.statisticsOf(node),
                    settings.clocks(),
                    heap,
                    settings.token(),
                    settings.tls(),
                    certificates,
                    journal.service());
            ports.add(port);
            port.open(addresses.get(i), "--listen HOST:PORT", () -> welcome(node));
            addresses.set(i, port.address().orElseThrow());
        }
        journal.start(0);
        for (int i = 0; i < routes.size(); i++) {
            String folder = "port-" + i;
            HistoryLimits history = new HistoryLimits(
                    historyBytes / 2 / routes.size(),
                    settings.history().map(directory -> directory.resolve(folder)),
                    HISTORY_DISK_BYTES / routes.size(),
                    HISTORY_AGE,
                    HISTORY_EVENTS_PER_SECOND,
                    Optional.empty());
            ObserverPort port = ports.get(i);
            port.start(
                    history,
                    welcome(routes.get(i).node()).setClock(port.clock()).build(),
                    Optional.empty());
        }
    }

    /** Returns the bound addresses, in the order of the routes. */
    public List<HostPort> addresses() {
        return List.copyOf(addresses);
    }

    /** Returns what a built-in monitor needs to know now. It observes the first port of each node. */
    public MonitorSite monitorSite() {
        List<Integer> nodes = routes.stream().map(RelayRoute::node).toList();
        List<Integer> first = nodes.stream().distinct().map(nodes::indexOf).toList();
        return new MonitorSite(
                first.stream().map(i -> routes.get(i).advertised()).toList(),
                first.stream().map(addresses::get).toList(),
                settings.token(),
                builtInToken,
                settings.tls().map(tls -> Set.of(tls.digest())).orElse(Set.of()),
                journal.service().judge(),
                MonitorSite.Place.ALONE);
    }

    /** Describes the relay. It knows neither the wire of a port in advance, nor the limits of the server. */
    private Welcome.Builder welcome(int node) {
        long nowNanos = settings.clocks().nanoTime().getAsLong();
        long uptimeNanos = nowNanos - table.statisticsOf(node).startedNanos();
        Welcome.Builder welcome = Welcome.newBuilder()
                .setServerVersion(ServerVersion.text())
                .setServerId(processId + "-" + node)
                .setService(service)
                .setMode(table.nodeCount() == 1 ? Mode.MODE_SINGLE : Mode.MODE_CLUSTER)
                .setSlot(node)
                // A restart of the relay does not affect the locks.
                .setKeepsLocks(true);
        RelayInfo.Builder relay = RelayInfo.newBuilder().setUptimeMillis(TimeUnit.NANOSECONDS.toMillis(uptimeNanos));
        for (int each = 0; each < table.nodeCount(); each++) {
            addNode(each, welcome, relay);
        }
        return welcome.setRelay(relay);
    }

    private void addNode(int node, Welcome.Builder welcome, RelayInfo.Builder relay) {
        NodeAddress.Builder address = NodeAddress.newBuilder();
        for (int i = 0; i < routes.size(); i++) {
            RelayRoute route = routes.get(i);
            if (route.node() != node) {
                continue;
            }
            if (address.getListenersCount() == 0) {
                address.setObserverAddress(
                        route.advertised().withPort(addresses.get(i).port()).toString());
                relay.addServers(route.server().toString());
            }
            address.addListeners(Listener.newBuilder()
                    .setAddress(route.advertised().toString())
                    .setTls(settings.tls().isPresent()));
        }
        welcome.addNodes(address);
    }

    @Override
    public void close() {
        journal.stopWatching();
        journal.close();
        ports.forEach(ObserverPort::close);
    }
}
