package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.lock.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A simulated client process. It chooses owner ids and connections, and retries requests, as the published clients do
 * (docs/wire.md).
 */
public final class Program {
    private static final Ticket KEEP_ALIVE = new Ticket(KeySet.of(Key.of("ticketing:keep-alive")), -1);
    private static final double KEEP_ALIVE_SECONDS = 6;
    private static final int MAX_WAIT_04 = 255;
    private static final int MAX_LEASE_04 = 250;

    private final Service service;
    private final VirtualTime time;
    private final Dice dice;
    private final Identity identity;
    private final double latencySeconds;
    private final List<Connection> connections = new ArrayList<>();
    private long acquires;
    private int turn;
    private long nextConnectNanos;
    private double backoffSeconds = 0.1;
    private boolean hasExited;

    /** The client libraries, whose connections and requests look different to an observer of the server. */
    public enum Library {
        /** A published client opens two connections to a single server and alternates between them. */
        PUBLISHED,
        /** Our Java client opens one connection and sends keep-alive releases while it waits. */
        OURS
    }

    /** The traits that identify a program. Forked workers share all of them, except perhaps the host. */
    public record Identity(Host host, WireVersion wire, Library library, long ownerBase) {}

    Program(Service service, VirtualTime time, Dice dice, Identity identity) {
        this.service = service;
        this.time = time;
        this.dice = dice;
        this.identity = identity;
        this.latencySeconds = dice.scale(0.000_1, 0.001);
        if (identity.library() == Library.OURS) {
            after(KEEP_ALIVE_SECONDS, this::keepAlive);
        }
    }

    long nowNanos() {
        return time.nowNanos();
    }

    public Identity identity() {
        return identity;
    }

    /** Connects now, and reconnects after a failover even if the program has nothing to send. */
    public void stayConnected() {
        var _ = pick();
        after(1, this::stayConnected);
    }

    /** Runs the action after a delay, unless the program has exited by then. */
    public void after(double seconds, Runnable action) {
        time.after(seconds, () -> {
            if (!hasExited) {
                action.run();
            }
        });
    }

    /** Starts a thread that repeats the job forever, beginning with a pause. */
    void repeat(Job job) {
        repeatWhile(() -> true, job);
    }

    void repeatWhile(BooleanSupplier goesOn, Job job) {
        after(job.pause().getAsDouble(), () -> {
            if (goesOn.getAsBoolean()) {
                once(job, () -> repeatWhile(goesOn, job));
            }
        });
    }

    /** Runs one round of the job, without its pause. */
    void once(Job job, Runnable done) {
        acquire(
                job.keys().get(),
                job.waitSeconds(),
                job.leaseSeconds(),
                ticket -> after(job.hold().getAsDouble(), () -> release(ticket, done)),
                done);
    }

    /** Retries after each timeout until the key is granted. */
    void acquireUntilGranted(String key, int waitSeconds, int leaseSeconds, Consumer<Ticket> granted) {
        acquire(
                key,
                waitSeconds,
                leaseSeconds,
                granted,
                () -> after(
                        dice.between(0.05, 0.5), () -> acquireUntilGranted(key, waitSeconds, leaseSeconds, granted)));
    }

    public void acquire(String key, int waitSeconds, int leaseSeconds, Consumer<Ticket> granted, Runnable failed) {
        acquire(KeySet.of(Key.of(key)), waitSeconds, leaseSeconds, granted, failed);
    }

    public void acquire(KeySet keys, int waitSeconds, int leaseSeconds, Consumer<Ticket> granted, Runnable failed) {
        boolean isWire03 = identity.wire() == WireVersion.V0_3;
        int wait = isWire03 ? waitSeconds : Math.min(waitSeconds, MAX_WAIT_04);
        int lease = isWire03 ? leaseSeconds : Math.min(leaseSeconds, MAX_LEASE_04);
        long deadlineNanos = time.nowNanos() + VirtualTime.nanos(Math.max(2, wait));
        attempt(
                new Acquisition(keys, identity.ownerBase() ^ ++acquires, wait, lease, deadlineNanos, granted, failed),
                0.01);
    }

    private record Acquisition(
            KeySet keys,
            long owner,
            int waitSeconds,
            int leaseSeconds,
            long deadlineNanos,
            Consumer<Ticket> granted,
            Runnable failed) {}

    private void attempt(Acquisition call, double pauseSeconds) {
        Runnable retry = () -> after(
                pauseSeconds,
                time.nowNanos() >= call.deadlineNanos()
                        ? call.failed()
                        : () -> attempt(call, Math.min(0.2, 2 * pauseSeconds)));
        Consumer<Effect.Reply> answered = reply -> after(0, () -> {
            if (reply instanceof Effect.Granted grant) {
                call.granted().accept(new Ticket(grant.keys(), grant.fencingToken()));
            } else if (reply instanceof Effect.Busy && identity.wire() == WireVersion.V0_3) {
                retry.run();
            } else {
                call.failed().run();
            }
        });
        pick().ifPresentOrElse(
                        connection -> connection.acquire(
                                call.keys(),
                                call.owner(),
                                call.waitSeconds(),
                                call.leaseSeconds(),
                                new Connection.Pending(answered, retry)),
                        retry);
    }

    public void release(Ticket ticket, Runnable done) {
        releaseAndCheck(ticket, _ -> done.run());
    }

    /** Releases the lock and reports whether the grant was still current. */
    void releaseAndCheck(Ticket ticket, Consumer<Boolean> wasCurrent) {
        Runnable retry = () -> after(dice.between(0.01, 0.2), () -> releaseAndCheck(ticket, wasCurrent));
        Consumer<Effect.Reply> answered = reply -> after(0, () -> wasCurrent.accept(reply instanceof Effect.Released));
        pick().ifPresentOrElse(
                        connection -> connection.release(ticket, new Connection.Pending(answered, retry)), retry);
    }

    /** Ends the process without releasing anything. */
    public void exit() {
        hasExited = true;
        connections.forEach(Connection::close);
    }

    private void keepAlive() {
        connections.stream()
                .filter(Connection::awaitsReply)
                .forEach(connection -> connection.release(KEEP_ALIVE, new Connection.Pending(_ -> {}, () -> {})));
        after(KEEP_ALIVE_SECONDS, this::keepAlive);
    }

    /**
     * Picks a connection to the serving node. Connections to followers carry no requests, so they are not simulated.
     */
    private Optional<Connection> pick() {
        return service.serving().flatMap(server -> {
            connections.removeIf(connection -> !connection.leadsTo(server));
            connect(server);
            return connections.isEmpty() ? Optional.empty() : Optional.of(connections.get(turn++ % connections.size()));
        });
    }

    private void connect(ServerProcess server) {
        int wanted = identity.library() == Library.PUBLISHED && service.nodes().size() == 1 ? 2 : 1;
        while (connections.size() < wanted && time.nowNanos() >= nextConnectNanos) {
            if (server.admits()) {
                connections.add(
                        new Connection(service, server, time, identity.host(), identity.wire(), latencySeconds));
            } else {
                nextConnectNanos = time.nowNanos() + VirtualTime.nanos(backoffSeconds);
                backoffSeconds = Math.min(3.2, 2 * backoffSeconds);
            }
        }
    }
}
