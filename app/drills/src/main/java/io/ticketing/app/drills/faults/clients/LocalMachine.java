package io.ticketing.app.drills.faults.clients;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.ticketing.app.operations.platform.process.ProcessPauser;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import io.ticketing.server.relay.Relay;
import io.ticketing.server.relay.RelayOptions;
import io.ticketing.server.relay.RelayedConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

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
            new LinkedBlockingQueue<>(RelayOptions.DEFAULT_MAX_CONNECTIONS),
            new DefaultThreadFactory("client-lookup", true));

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
    public void identify(RelayedConnection connection, Consumer<Optional<ClientProcess>> found) {
        try {
            lookups.execute(() -> found.accept(
                    owners.find(connection.client().port(), connection.relay().port())
                            .map(LocalMachine::describe)));
        } catch (RejectedExecutionException overloaded) {
            schedule(Duration.ZERO, () -> found.accept(Optional.empty()));
        }
    }

    private static ClientProcess describe(long pid) {
        String command = commandOf(pid).orElse("");
        return new ClientProcess(pid, command.substring(command.lastIndexOf('/') + 1));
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
