package io.ticketing.app.drills.faults.clients;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.ticketing.app.operations.platform.process.ProcessPauser;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import io.ticketing.server.relay.Relay;
import io.ticketing.server.relay.RelayedConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The real clock and the processes of this machine. This class is thread-safe. */
final class LocalMachine implements Machine, AutoCloseable {
    private final Relay relay;
    private final PausePermission permission;
    private final ProcessPauser pauser = new ProcessPauser();
    private final SocketOwners owners = SocketOwners.ofThisSystem();

    private final ScheduledExecutorService timer = new ScheduledThreadPoolExecutor(
            1, new DefaultThreadFactory("client-faults", true), new ThreadPoolExecutor.DiscardPolicy());
    /** Lookups have their own thread, because a slow one must not make a pause late. */
    private final ExecutorService lookups = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            new DefaultThreadFactory("client-lookup", true),
            new ThreadPoolExecutor.DiscardPolicy());

    LocalMachine(Relay relay, PausePermission permission) {
        this.relay = relay;
        this.permission = permission;
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public void schedule(Duration delay, Runnable task) {
        var _ = timer.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void identify(List<RelayedConnection> connections, Consumer<Map<RelayedConnection, ClientProcess>> found) {
        lookups.execute(() -> {
            Map<RelayedConnection, ClientProcess> processes = new HashMap<>();
            try {
                Map<SocketOwners.Ports, Long> pids = owners.find(
                        connections.stream().map(LocalMachine::portsOf).collect(Collectors.toSet()));
                Map<Long, Optional<ClientProcess>> described = new HashMap<>();
                connections.forEach(connection -> Optional.ofNullable(pids.get(portsOf(connection)))
                        .flatMap(pid -> described.computeIfAbsent(pid, LocalMachine::describe))
                        .ifPresent(process -> processes.put(connection, process)));
            } finally {
                // The next lookup starts only after this one has reported.
                found.accept(processes);
            }
        });
    }

    private static SocketOwners.Ports portsOf(RelayedConnection connection) {
        return new SocketOwners.Ports(
                connection.client().port(), connection.relay().port());
    }

    /** Reads the program last, because the ancestors are complete only if the process was still running. */
    private static Optional<ClientProcess> describe(long pid) {
        List<Long> ancestors = ProcessHandle.of(pid).stream()
                .flatMap(ProcessTree::lineage)
                .skip(1)
                .map(ProcessHandle::pid)
                .toList();
        return commandOf(pid)
                .map(command -> new ClientProcess(pid, command.substring(command.lastIndexOf('/') + 1), ancestors));
    }

    private static Optional<String> commandOf(long pid) {
        return ProcessHandle.of(pid).flatMap(process -> process.info().command());
    }

    /** A process that has ended keeps its pid until its parent waits for it, but no longer has a program. */
    @Override
    public boolean isAlive(long pid) {
        return commandOf(pid).isPresent();
    }

    @Override
    public List<Long> descendants(long pid, Set<Long> spared) {
        return ProcessTree.descendants(pid, spared);
    }

    @Override
    public Optional<Problem> preparePause(long pid) {
        if (!permission.covers(pid)) {
            return Optional.of(AppProblem.of("client.foreign", Long.toString(pid)));
        }
        try {
            pauser.prepare();
            return Optional.empty();
        } catch (IOException cannot) {
            return Optional.of(Problem.from(cannot));
        }
    }

    @Override
    public Optional<Problem> pause(long pid) {
        try {
            pauser.pause(pid);
            return Optional.empty();
        } catch (IOException cannot) {
            return Optional.of(Problem.from(cannot));
        }
    }

    @Override
    public void resume(long pid) {
        pauser.resume(pid);
    }

    @Override
    public void cut(RelayedConnection connection) {
        relay.cut(connection);
    }

    /** Resumes all paused processes. */
    @Override
    public void close() {
        timer.shutdownNow();
        lookups.shutdownNow();
        pauser.close();
    }
}
