package io.ticketing.server.journal;

import static io.ticketing.server.journal.Entries.incident;
import static io.ticketing.server.journal.Entries.release;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.EntryRefusal;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.NodeChange;
import io.ticketing.observer.proto.RefusedEntry;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.Simulation;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.auth.MonitorToken;
import io.ticketing.server.config.ConfigOutcome;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.ServerConfigReader;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.relay.Relay;
import io.ticketing.server.relay.RelayOptions;
import io.ticketing.server.relay.RelayRoute;
import io.ticketing.server.relay.table.RelayObserverPorts;
import io.ticketing.server.relay.table.RelayTable;
import io.ticketing.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the journal of a real server over its observer port. */
class ServerJournalTest {
    private final long now = System.currentTimeMillis();

    @Test
    void eachTokenWritesOnlyWhatItMay() throws IOException {
        ServerConfig config = ServerConfig.sandbox()
                .withMonitorToken(new MonitorToken("monitor"))
                .withClientToken(ClientToken.of("client"))
                .withObserverToken(ObserverToken.of("observer"));
        try (TicketingServer server = start(config);
                JournalSocket socket = connect(server, "observer")) {
            assertThat(socket.write("observer", incident("a", now), release("a", 1, now, ""))
                            .getRefusedList())
                    .extracting(RefusedEntry::getReason)
                    .containsExactly(EntryRefusal.ENTRY_REFUSAL_UNAUTHORISED, EntryRefusal.ENTRY_REFUSAL_UNAUTHORISED);
            assertThat(socket.write("client", incident("b", now), release("b", 1, now, ""))
                            .getRefusedList())
                    .extracting(RefusedEntry::getIndex)
                    .containsExactly(0);
            assertThat(socket.write("monitor\n", incident("c", now)).getRefusedList())
                    .isEmpty();

            List<JournalEntry> entries = socket.readAll();
            assertThat(entries.getFirst().getNode().getChange()).isEqualTo(NodeChange.NODE_CHANGE_STARTED);
            assertThat(entries)
                    .filteredOn(entry -> entry.getSender().getHost().equals("127.0.0.1"))
                    .extracting(JournalEntry::getId)
                    .containsExactly("b#1", "c");
        }
    }

    @Test
    void aServerWithoutAHistoryKeepsItsOwnEntriesOverARestart(@TempDir Path history) throws IOException {
        ServerFlags flags = ServerFlags.NONE
                .with(ServerSettings.LISTEN, "0.3=" + TestPorts.next())
                .with(ServerSettings.OBSERVER, TestPorts.next().toString())
                .with(ServerSettings.HISTORY, history.toString())
                .with(ServerSettings.HISTORY_MEMORY, "0");
        ServerConfig config =
                ((ConfigOutcome.Valid) ServerConfigReader.read(Optional.empty(), Map.of(), flags)).config();
        try (TicketingServer server = start(config)) {
            server.addToJournal(List.of(Entries.openIncident("handed in", now)));
        }

        try (TicketingServer server = start(config);
                JournalSocket socket = connect(server, "")) {
            List<JournalEntry> entries = socket.readAll();
            assertThat(socket.info().getOnDisk()).isTrue();
            assertThat(entries)
                    .filteredOn(JournalEntry::hasIncident)
                    .extracting(entry -> entry.getIncident().getEndedMillis())
                    .containsExactly(0L);
            assertThat(entries)
                    .filteredOn(JournalEntry::hasNode)
                    .extracting(entry -> entry.getNode().getChange())
                    .containsExactly(NodeChange.NODE_CHANGE_STARTED, NodeChange.NODE_CHANGE_STARTED);
        }
    }

    @Test
    void aMovedDataDirectoryStaysItsServiceButACopiedHistoryDoesNot(@TempDir Path disk) throws IOException {
        try (TicketingServer server = start(withData(disk.resolve("first")))) {
            server.addToJournal(List.of(Entries.openIncident("open", now)));
        }
        Files.move(disk.resolve("first"), disk.resolve("moved"));
        assertThat(endsOfIncidents(withData(disk.resolve("moved")))).containsExactly(0L);

        Files.move(
                disk.resolve("moved/history"),
                Files.createDirectory(disk.resolve("other")).resolve("history"));
        assertThat(endsOfIncidents(withData(disk.resolve("other")))).containsExactly(now);
    }

    private static ServerConfig withData(Path directory) {
        ServerFlags flags = ServerFlags.NONE
                .with(ServerSettings.LISTEN, "0.3=" + TestPorts.next())
                .with(ServerSettings.OBSERVER, TestPorts.next().toString())
                .with(ServerSettings.DATA_DIRECTORY, directory.toString());
        return ((ConfigOutcome.Valid) ServerConfigReader.read(Optional.empty(), Map.of(), flags)).config();
    }

    private static List<Long> endsOfIncidents(ServerConfig config) throws IOException {
        try (TicketingServer server = start(config);
                JournalSocket socket = connect(server, "")) {
            return socket.readAll().stream()
                    .filter(JournalEntry::hasIncident)
                    .map(entry -> entry.getIncident().getEndedMillis())
                    .toList();
        }
    }

    @Test
    void theRelaysPortsShareALastingJournalThatTakesOnlyExplanationsOfWhatItRelayed(@TempDir Path kept)
            throws IOException {
        HostPort free = new HostPort("127.0.0.1", 0);
        Clocks clocks = Clocks.system();
        try (TicketingServer server = start(ServerConfig.sandbox());
                Relay relay = new Relay(clocks.nanoTime())) {
            RelayRoute route =
                    new RelayRoute(0, free, server.addresses().getFirst().address());
            RelayTable table = RelayTable.of(relay, List.of(route, route), clocks.nanoTime());
            List<RelayRoute> routes = relay.open(RelayOptions.plain(List.of(route, route)), table);
            var settings = new RelayObserverPorts.Settings(
                    List.of(free, free),
                    ObserverToken.of("observer"),
                    MonitorToken.NONE,
                    Optional.empty(),
                    Optional.of(kept),
                    clocks);
            try (RelayObserverPorts ports = RelayObserverPorts.open(table, routes, settings);
                    JournalSocket writer = new JournalSocket(ports.addresses().getFirst(), "observer");
                    JournalSocket reader = new JournalSocket(ports.addresses().getLast(), "observer");
                    TicketingClient holder = clientOf(routes.getFirst().listen());
                    TicketingClient operator = clientOf(routes.getFirst().listen())) {
                KeySet keys = KeySet.of(Key.of("a"));
                AcquireOutcome outcome =
                        holder.acquire(new AcquireRequest(keys, 0, 60, 1)).join();
                long token = ((AcquireOutcome.Granted) outcome).fencingToken();
                operator.release(new ReleaseRequest(keys, token)).join();

                assertThat(writer.write("", release("a", token, now, ""), release("b", token, now, ""))
                                .getRefusedList())
                        .extracting(RefusedEntry::getIndex)
                        .containsExactly(1);
                assertThat(reader.readAll())
                        .filteredOn(JournalEntry::hasRelease)
                        .extracting(entry -> entry.getRelease().getConfirmed())
                        .containsExactly(true);
            }
            try (RelayObserverPorts again = RelayObserverPorts.open(table, routes, settings);
                    JournalSocket reader = new JournalSocket(again.addresses().getFirst(), "observer")) {
                List<JournalEntry> entries = reader.readAll();
                assertThat(entries).filteredOn(JournalEntry::hasRelease).hasSize(1);
                assertThat(entries)
                        .as("the minute in which the relay stopped")
                        .anyMatch(entry -> entry.getMinute().getGrants() == 1);
            }
        }
    }

    @Test
    void aSimulatedPastLeavesItsMinutes() throws IOException {
        AtomicLong nanos = new AtomicLong();
        Clocks clocks = new Clocks(
                nanos::get,
                () -> Instant.ofEpochMilli(JournalFixture.START_MILLIS).plusNanos(nanos.get()));
        Simulation threeMinutes = _ -> nanos.addAndGet(TimeUnit.SECONDS.toNanos(10)) < TimeUnit.MINUTES.toNanos(3);
        StartOutcome outcome = TicketingServer.startAfter(threeMinutes, ServerConfig.sandbox(), clocks);

        try (TicketingServer server = ((StartOutcome.Started) outcome).server();
                JournalSocket socket = connect(server, "")) {
            assertThat(socket.readAll())
                    .filteredOn(JournalEntry::hasMinute)
                    .extracting(entry ->
                            TimeUnit.NANOSECONDS.toSeconds(entry.getMinute().getServedNanos()))
                    .containsExactly(60L, 60L, 60L);
        }
    }

    private static TicketingClient clientOf(HostPort address) {
        return NettyTicketingClient.open(ClientOptions.to(address));
    }

    private static TicketingServer start(ServerConfig config) {
        return ((StartOutcome.Started) TicketingServer.start(config)).server();
    }

    private static JournalSocket connect(TicketingServer server, String observerToken) throws IOException {
        return new JournalSocket(server.observerAddress().orElseThrow(), observerToken);
    }
}
