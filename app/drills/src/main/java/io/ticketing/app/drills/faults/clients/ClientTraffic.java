package io.ticketing.app.drills.faults.clients;

import io.ticketing.server.relay.RelayListener;
import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply;
import io.ticketing.server.relay.RelayedRequest;
import io.ticketing.server.relay.ReplyGate;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Follows the traffic of a relay, records it, and lets the ordered faults hit it. This class is thread-safe. Nothing slow
 * runs under its lock, because the relay's thread takes the lock for every message.
 */
final class ClientTraffic implements RelayListener, ReplyGate, ClientControl {
    private final Machine machine;
    private final ClientDirectory directory;
    private final ProcessLookups lookups;
    private final ActivityLedger ledger;
    private final FaultDesk desk;
    private final Exchanges exchanges;

    ClientTraffic(Machine machine) {
        this(machine, ActivityLedger.MAX_RECENT);
    }

    /** Creates a record that keeps this many of the newest waits and holds. */
    ClientTraffic(Machine machine, int maxRecent) {
        this.machine = machine;
        this.ledger = new ActivityLedger(maxRecent);
        ProcessTable processes = new ProcessTable();
        this.directory = new ClientDirectory(processes);
        this.lookups = new ProcessLookups(this, machine, directory, new ExitWatch(this, machine, processes, ledger));
        this.desk = new FaultDesk(machine, directory, ledger, new ClientPauses(this, machine, processes));
        this.exchanges = new Exchanges(directory, ledger, desk);
    }

    @Override
    public synchronized void opened(RelayedConnection relayed, long atNanos) {
        lookups.add(directory.open(relayed, atNanos));
        exchanges.activeAt(atNanos);
    }

    @Override
    public synchronized void unreachable(int node, long atNanos) {
        exchanges.activeAt(atNanos);
    }

    @Override
    public synchronized Optional<Refusal> screen(RelayedConnection relayed, RelayedRequest.Acquire acquire) {
        return directory.find(relayed).flatMap(connection -> exchanges.screen(connection, acquire));
    }

    @Override
    public synchronized void requested(RelayedConnection relayed, RelayedRequest request) {
        directory.find(relayed).ifPresent(connection -> exchanges.requested(connection, request));
    }

    /** Does nothing, because {@link #decide} gets the same reply, and what is recorded depends on the verdict. */
    @Override
    public void replied(RelayedConnection relayed, RelayedReply reply) {}

    @Override
    public synchronized Verdict decide(RelayedConnection relayed, RelayedReply reply) {
        return directory
                .find(relayed)
                .map(connection -> exchanges.replied(connection, reply))
                .orElse(PASS);
    }

    @Override
    public synchronized void closed(RelayedConnection relayed, long atNanos) {
        directory.close(relayed).ifPresent(connection -> exchanges.closed(connection, atNanos));
    }

    @Override
    public synchronized ClientActivity activity() {
        long nowNanos = machine.nanos();
        exchanges.deliverUntil(nowNanos);
        return ledger.snapshot(directory, desk.all(nowNanos), nowNanos);
    }

    synchronized Optional<ClientProcess> processOf(int client) {
        return directory.clients().stream()
                .filter(known -> known.id() == client && known.endedProcess().isEmpty())
                .findFirst()
                .flatMap(TrackedClient::process);
    }

    synchronized void undoAll() {
        desk.undoAll();
    }

    @Override
    public synchronized int inject(FaultOrder order) {
        return desk.inject(order);
    }

    @Override
    public synchronized InjectedFault fault(int id) {
        return desk.fault(id);
    }

    @Override
    public synchronized void undo(int id) {
        desk.undo(id);
    }

    @Override
    public synchronized BooleanSupplier watch(ClientEvent event) {
        EventCounter counter = new EventCounter(event);
        exchanges.watch(counter);
        return counter::isReached;
    }

    @Override
    public synchronized boolean wasActiveSince(long nanos) {
        exchanges.deliverUntil(machine.nanos());
        return exchanges.wasActiveSince(nanos);
    }

    @Override
    public synchronized Duration longestLease() {
        return exchanges.longestLease();
    }

    @Override
    public synchronized Duration longestWait() {
        return exchanges.longestWait();
    }

    @Override
    public synchronized void noteKill(int node) {
        directory.connections().stream()
                .filter(connection -> connection.relayed.node() == node)
                .forEach(connection -> connection.cut(machine.nanos()));
    }
}
