package io.ticketing.app.drills.faults.clients;

import io.ticketing.app.drills.faults.clients.ClientActivity.WaitOutcome;
import io.ticketing.protocol.Key;
import io.ticketing.server.relay.RelayListener;
import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply;
import io.ticketing.server.relay.RelayedRequest;
import io.ticketing.server.relay.ReplyGate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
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

    private Optional<EventCounter> watched = Optional.empty();
    private OptionalLong lastActiveNanos = OptionalLong.empty();
    private int longestLeaseSeconds;

    ClientTraffic(Machine machine) {
        this.machine = machine;
        this.desk = new FaultDesk(machine, directory, ledger, new ClientPauses(this, machine));
    }

    @Override
    public synchronized void opened(RelayedConnection relayed, long atNanos) {
        TrackedConnection connection = directory.open(relayed, atNanos);
        identify(connection, MAX_LOOKUPS);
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
    public synchronized void requested(RelayedConnection relayed, RelayedRequest request) {
        directory.find(relayed).ifPresent(connection -> {
            switch (request) {
                case RelayedRequest.Acquire acquire -> acquired(connection, acquire);
                case RelayedRequest.Release release -> released(connection, release);
            }
        });
    }

    private void acquired(TrackedConnection connection, RelayedRequest.Acquire acquire) {
        List<Key> keys = acquire.keys().keys();
        longestLeaseSeconds = Math.max(longestLeaseSeconds, acquire.leaseSeconds());
        connection.acquires.put(acquire.id(), ledger.acquired(connection, keys, acquire.atNanos()));
        happened(ClientEvent.Kind.ACQUIRE, keys, acquire.atNanos());
        desk.onAcquire(connection, keys);
    }

    private void released(TrackedConnection connection, RelayedRequest.Release release) {
        ledger.released(release.fencingToken(), release.keys().keys(), release.atNanos())
                .ifPresent(hold -> {
                    connection.releases.add(release.id());
                    hold.connection.client.ifPresent(
                            client -> client.addWork(Duration.ofNanos(release.atNanos() - hold.receivedNanos)));
                });
    }

    private void happened(ClientEvent.Kind kind, List<Key> keys, long atNanos) {
        lastActiveNanos = OptionalLong.of(atNanos);
        watched.ifPresent(counter -> counter.count(kind, keys));
    }

    /** Does nothing, because {@link #decide} gets the same reply, and what is recorded depends on the verdict. */
    @Override
    public void replied(RelayedConnection relayed, RelayedReply reply) {}

    @Override
    public synchronized Verdict decide(RelayedConnection relayed, RelayedReply reply) {
        return directory
                .find(relayed)
                .map(connection -> switch (reply) {
                    case RelayedReply.Answer answer -> answered(connection, answer);
                    case RelayedReply.Redirect redirect -> refused(connection, redirect.request(), reply.atNanos());
                    case RelayedReply.Unavailable refusal -> refused(connection, refusal.request(), reply.atNanos());
                    case RelayedReply.LeaderChange _ -> PASS;
                })
                .orElse(PASS);
    }

    private static Verdict refused(TrackedConnection connection, Optional<RelayedRequest> request, long atNanos) {
        request.ifPresent(refused -> {
            connection.releases.remove(refused.id());
            Optional.ofNullable(connection.acquires.remove(refused.id()))
                    .ifPresent(wait -> wait.end(WaitOutcome.REFUSED, atNanos));
        });
        return PASS;
    }

    private Verdict answered(TrackedConnection connection, RelayedReply.Answer answer) {
        if (connection.releases.remove(answer.request().id())) {
            List<Key> keys = answer.request().keys().keys();
            happened(ClientEvent.Kind.RELEASE, keys, answer.atNanos());
            return queue(connection, desk.onRelease(connection, keys), answer.atNanos());
        }
        Span.Waiting wait = connection.acquires.remove(answer.request().id());
        if (wait == null || !(answer.request() instanceof RelayedRequest.Acquire acquire)) {
            return PASS;
        }
        if (answer.outcome() != RelayedReply.Outcome.INDETERMINATE) {
            directory.served(connection);
        }
        if (answer.outcome() == RelayedReply.Outcome.GRANTED) {
            return granted(wait, acquire, answer);
        }
        boolean timedOut = answer.outcome() == RelayedReply.Outcome.TIMED_OUT;
        wait.end(timedOut ? WaitOutcome.TIMED_OUT : WaitOutcome.REFUSED, answer.atNanos());
        return PASS;
    }

    private Verdict granted(Span.Waiting wait, RelayedRequest.Acquire acquire, RelayedReply.Answer answer) {
        long atNanos = answer.atNanos();
        TrackedConnection connection = wait.connection;
        Span.Holding hold = ledger.granted(
                wait, answer.fencingToken(), atNanos, atNanos + TimeUnit.SECONDS.toNanos(acquire.leaseSeconds()));
        happened(ClientEvent.Kind.GRANT, hold.keys, atNanos);
        long waitEndNanos = acquire.atNanos() + TimeUnit.SECONDS.toNanos(acquire.waitSeconds());
        Verdict verdict = queue(connection, desk.onGrant(hold, waitEndNanos), atNanos);
        if (verdict instanceof Drop || verdict instanceof Cut) {
            ledger.lost(hold, atNanos);
            return verdict;
        }
        connection.delayed.removeIf(earlier -> earlier.receivedNanos - atNanos <= 0);
        if (connection.blockedUntilNanos - atNanos > 0) {
            hold.receivedNanos = connection.blockedUntilNanos;
            connection.delayed.add(hold);
        }
        wait.end(WaitOutcome.GRANTED, hold.receivedNanos);
        return verdict;
    }

    private static Verdict queue(TrackedConnection connection, Verdict verdict, long atNanos) {
        if (verdict instanceof Delay delay && atNanos + delay.time().toNanos() - connection.blockedUntilNanos > 0) {
            connection.blockedUntilNanos = atNanos + delay.time().toNanos();
        }
        return verdict;
    }

    @Override
    public synchronized void closed(RelayedConnection relayed, long atNanos) {
        directory.close(relayed).ifPresent(connection -> {
            if (!connection.acquires.isEmpty()) {
                lastActiveNanos = OptionalLong.of(atNanos);
            }
            connection.acquires.values().forEach(wait -> wait.end(WaitOutcome.UNANSWERED, atNanos));
            connection.acquires.clear();
            connection.delayed.stream()
                    .filter(hold -> hold.receivedNanos - atNanos > 0)
                    .forEach(hold -> ledger.lost(hold, atNanos));
            connection.delayed.clear();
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
        ledger.unreleased()
                .filter(hold -> hold.connection.belongsTo(client.id()) && hold.goneNanos.isEmpty())
                .forEach(hold -> hold.goneNanos = OptionalLong.of(atNanos));
    }

    @Override
    public synchronized ClientActivity activity() {
        long nowNanos = machine.nanos();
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
        watched = Optional.of(counter);
        return counter::isReached;
    }

    @Override
    public synchronized boolean wasActiveSince(long nanos) {
        return (lastActiveNanos.isPresent() && lastActiveNanos.getAsLong() - nanos >= 0)
                || directory.connections().stream().anyMatch(connection -> !connection.acquires.isEmpty())
                || ledger.unreleased().anyMatch(hold -> hold.leaseEndNanos - nanos > 0);
    }

    @Override
    public synchronized Duration longestLease() {
        return Duration.ofSeconds(longestLeaseSeconds);
    }
}
