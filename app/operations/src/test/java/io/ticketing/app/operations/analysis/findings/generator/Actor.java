package io.ticketing.app.operations.analysis.findings.generator;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A client in a {@link Scene}. Unless a test says otherwise, it waits for ten minutes and asks for a lease as long. */
public final class Actor {
    private final Supplier<Program> processes;
    private final List<Ticket> kept = new ArrayList<>();
    private final List<Failure> failed = new ArrayList<>();
    private Program program;
    private int waitSeconds = 600;
    private int leaseSeconds = 600;
    private int stops;

    /** A request that has failed, as its client has logged it. A try is a request with a wait of 0. */
    public record Failure(String key, long askedNanos, long atNanos, boolean wasTry) {}

    Actor(Supplier<Program> processes) {
        this.processes = processes;
        this.program = processes.get();
    }

    public Actor waiting(int seconds) {
        waitSeconds = seconds;
        return this;
    }

    public Actor trying() {
        return waiting(0);
    }

    public Actor leasing(int seconds) {
        leaseSeconds = seconds;
        return this;
    }

    /** Starts another process on the same host, with the same series of owners. */
    public Actor fork() {
        return new Actor(processes);
    }

    /** Acquires a key and keeps it until {@link #release}. */
    public void take(String key) {
        take(key, () -> {});
    }

    /** Does the same, and runs the action at the grant. */
    public void take(String key, Runnable granted) {
        Consumer<Ticket> keep = kept::add;
        program.acquire(key, waitSeconds, leaseSeconds, keep.andThen(_ -> granted.run()), () -> {});
    }

    public void release() {
        kept.forEach(ticket -> program.release(ticket, () -> {}));
        kept.clear();
    }

    /** Releases the lock that another client has taken last, as an operator does. */
    public void releaseFor(Actor holder) {
        program.release(holder.lastTaken(), () -> {});
    }

    public void releaseAllFor(Actor holder) {
        holder.kept.forEach(ticket -> program.release(ticket, () -> {}));
    }

    /** Acquires a key, works for this long, and releases it. */
    public void hold(String key, double seconds) {
        program.once(job(key, seconds, 0), () -> {});
    }

    /** Acquires the inner key shortly after the outer one, and releases the outer one even after a time-out. */
    public void nest(String outer, String inner) {
        Job within = job(inner, 0.1, 0);
        program.acquire(
                outer,
                waitSeconds,
                leaseSeconds,
                ticket -> program.after(0.1, () -> program.once(within, () -> program.release(ticket, () -> {}))),
                () -> {});
    }

    /** Pauses and then holds the key, again and again until {@link #stop}. */
    public void repeat(String key, double holdSeconds, double pauseSeconds) {
        int stopsBefore = stops;
        program.repeatWhile(() -> stops == stopsBefore, job(key, holdSeconds, pauseSeconds));
    }

    /** Does the same as {@link #repeat}, and logs the requests that fail. */
    public void repeatCounting(String key, double holdSeconds, double pauseSeconds) {
        int stopsBefore = stops;
        long askedNanos = program.nowNanos();
        Runnable again = () -> program.after(pauseSeconds, () -> {
            if (stops == stopsBefore) {
                repeatCounting(key, holdSeconds, pauseSeconds);
            }
        });
        program.acquire(
                key,
                waitSeconds,
                leaseSeconds,
                ticket -> program.after(holdSeconds, () -> program.release(ticket, again)),
                () -> {
                    failed.add(new Failure(key, askedNanos, program.nowNanos(), waitSeconds == 0));
                    again.run();
                });
    }

    public int failures() {
        return failed.size();
    }

    public List<Failure> log() {
        return failed;
    }

    public String host() {
        return program.identity().host().address();
    }

    /** Reconnects after a failover even without a request, as a living process does. */
    public void stayConnected() {
        program.stayConnected();
    }

    public void stop() {
        stops++;
    }

    public void crash() {
        program.exit();
    }

    /** Loses the connection and the open requests, but can still release what it has taken. */
    public void reconnect() {
        program.exit();
        program = processes.get();
    }

    public long lastToken() {
        return lastTaken().token();
    }

    Ticket lastTaken() {
        return kept.getLast();
    }

    private Job job(String key, double holdSeconds, double pauseSeconds) {
        return new Job(() -> key, waitSeconds, leaseSeconds, () -> holdSeconds, () -> pauseSeconds);
    }
}
