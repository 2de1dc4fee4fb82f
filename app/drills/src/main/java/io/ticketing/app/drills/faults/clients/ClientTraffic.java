package io.ticketing.app.drills.faults.clients;

import io.ticketing.server.relay.RelayListener;
import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply;
import io.ticketing.server.relay.RelayedRequest;
import io.ticketing.server.relay.ReplyGate;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * Follows the traffic of a relay, records it, and lets the ordered faults hit it. This class is thread-safe. Nothing slow
 * runs under its lock, because the relay's thread takes the lock for every message.
 */
final class ClientTraffic implements RelayListener, ReplyGate, ClientControl {
    /** A process closes its connections shortly before it is gone. */
    private static final Duration EXIT_TIME = Duration.ofMillis(300);

    /** The system's table of sockets is read in pieces, so a lookup can miss a socket while others open and close. */
    private static final int MAX_LOOKUPS = 3;

    private final Machine machine;
    private final ClientDirectory directory = new ClientDirectory();
    private final ActivityLedger ledger = new ActivityLedger();
    private final FaultDesk desk;
    private final Exchanges exchanges;

    ClientTraffic(Machine machine) {
        this.machine = machine;
        this.desk = new FaultDesk(machine, directory, ledger, new ClientPauses(this, machine));
        this.exchanges = new Exchanges(directory, ledger, desk);
    }

    @Override
    public synchronized void opened(RelayedConnection relayed, long atNanos) {
        TrackedConnection connection = directory.open(relayed, atNanos);
        identify(connection, MAX_LOOKUPS);
        exchanges.activeAt(atNanos);
    }

    @Override
    public synchronized void unreachable(int node, long atNanos) {
        exchanges.activeAt(atNanos);
    }

    private void identify(TrackedConnection connection, int attempts) {
        machine.identify(connection.relayed, process -> identified(connection, process, attempts - 1));
    }

    private synchronized void identified(
            TrackedConnection connection, Optional<ClientProcess> process, int attemptsLeft) {
        if (process.isEmpty() && attemptsLeft > 0 && directory.isOpen(connection)) {
            identify(connection, attemptsLeft);
        } else {
            directory.identified(connection, process);
        }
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
        directory.close(relayed).ifPresent(connection -> {
            exchanges.closed(connection, atNanos);
            connection.client.ifPresent(client -> watchForExit(client, atNanos));
        });
    }

    private void watchForExit(TrackedClient client, long closedNanos) {
        client.process()
                .ifPresent(process -> machine.schedule(EXIT_TIME, () -> {
                    if (!machine.isAlive(process.pid())) {
                        exited(client, closedNanos);
                    }
                }));
    }

    private synchronized void exited(TrackedClient client, long atNanos) {
        client.hasEnded = true;
        ledger.unreleased()
                .filter(hold -> hold.connection.belongsTo(client.id()) && hold.goneNanos.isEmpty())
                .forEach(hold -> hold.goneNanos = OptionalLong.of(atNanos));
    }

    @Override
    public synchronized ClientActivity activity() {
        long nowNanos = machine.nanos();
        exchanges.deliverUntil(nowNanos);
        return ledger.snapshot(directory, desk.all(nowNanos), nowNanos);
    }

    synchronized Optional<ClientProcess> processOf(int client) {
        return directory.clients().stream()
                .filter(known -> known.id() == client)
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
}
