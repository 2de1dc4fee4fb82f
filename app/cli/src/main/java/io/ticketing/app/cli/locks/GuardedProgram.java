package io.ticketing.app.cli.locks;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.platform.process.ProcessTree;
import io.ticketing.lock.LeaseEstimate;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs a program while a lock is held. The lock is released only after the program and all processes that it started
 * have exited.
 */
final class GuardedProgram {
    private static final long TICK_MILLIS = 200;
    private static final int TICKS_PER_SECOND = 5;

    /**
     * The exit codes after SIGHUP, SIGINT, SIGQUIT and SIGTERM. Ctrl-C can end the program before this process has
     * received the signal.
     */
    private static final Set<Integer> ENDED_BY_SIGNAL = Set.of(129, 130, 131, 143);

    private final List<String> command;
    private final Printer err;
    private final CompletableFuture<?> shutdownRequested;
    private final LeaseEstimate lease;
    private final int leaseSeconds;
    private boolean hasWarned;
    private CompletableFuture<?> messages = CompletableFuture.completedFuture(true);

    /**
     * Prepares the program without starting it.
     *
     * @param shutdownRequested completes when this process receives a signal to exit
     */
    GuardedProgram(
            List<String> command,
            Printer err,
            CompletableFuture<?> shutdownRequested,
            LeaseEstimate lease,
            int leaseSeconds) {
        this.command = List.copyOf(command);
        this.err = err;
        this.shutdownRequested = shutdownRequested;
        this.lease = lease;
        this.leaseSeconds = leaseSeconds;
    }

    /**
     * Runs the program until it exits, and then calls {@code release}.
     *
     * @param onStart is called once the program runs and so knows the token
     */
    ExitCode run(long token, Runnable onStart, Supplier<ExitCode> release) throws InterruptedException {
        ExitCode ran = shutdownRequested.isDone() ? ExitCode.OK : runUntilExit(token, onStart);
        ExitCode after = release.get();
        messages.join();
        if (shutdownRequested.isDone() && after == ExitCode.OK) {
            err.line("ticketing: Stopped by a signal. No process of " + command.getFirst()
                    + " is running, and the lock is released.");
        }
        if (!shutdownRequested.isDone() && ran == ExitCode.OK && after != ExitCode.OK) {
            err.line("ticketing: Only the release failed. " + command.getFirst() + " ran and exited with code 0.");
        }
        return ran == ExitCode.OK ? after : ran;
    }

    /**
     * Runs the program with the fencing token in its environment, so that it can pass the token to the resources that
     * it writes to.
     */
    private ExitCode runUntilExit(long token, Runnable onStart) throws InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put("TICKETING_FENCING_TOKEN", Long.toUnsignedString(token));
        try (ProcessTree tree = ProcessTree.start(builder)) {
            onStart.run();
            awaitProgramOrSignal(tree);
            awaitAll(tree);
            return outcome(tree.program().exitValue());
        } catch (IOException unknown) {
            say("Cannot run " + command.getFirst() + ": " + unknown.getMessage());
            return ExitCode.USAGE;
        }
    }

    /** Prints in order on another thread, because a full pipe or a stopped terminal must not delay the release. */
    private void say(String words) {
        messages = messages.thenRunAsync(
                () -> err.line("ticketing: " + words),
                Thread.ofPlatform().daemon().name("ticketing-message")::start);
    }

    /** The lease is polled because a timer would stop while the machine is suspended. */
    private void warnIfLeaseHasEnded() {
        if (!hasWarned && lease.remaining().isZero()) {
            hasWarned = true;
            say("The lease of " + leaseSeconds + " s has ended while " + command.getFirst()
                    + " is still running. Another client may hold the lock now.");
        }
    }

    private void awaitProgramOrSignal(ProcessTree tree) throws InterruptedException {
        for (long tick = 1;
                !shutdownRequested.isDone() && !tree.program().waitFor(TICK_MILLIS, TimeUnit.MILLISECONDS);
                tick++) {
            warnIfLeaseHasEnded();
            // Look for child processes only once a second, because that scans all processes of the machine.
            if (tick % TICKS_PER_SECOND == 0) {
                var _ = tree.running();
            }
        }
    }

    private void awaitAll(ProcessTree tree) throws InterruptedException {
        long ticks = 0;
        for (List<ProcessHandle> left = left(tree); !left.isEmpty(); left = left(tree)) {
            warnIfLeaseHasEnded();
            if (ticks++ == TICKS_PER_SECOND) {
                say("The lock is kept until all processes that " + command.getFirst()
                        + " started have exited. Waiting for process "
                        + left.getFirst().pid() + ".");
            }
            Thread.sleep(TICK_MILLIS);
        }
    }

    private List<ProcessHandle> left(ProcessTree tree) throws InterruptedException {
        return shutdownRequested.isDone()
                        || ENDED_BY_SIGNAL.contains(tree.program().exitValue())
                ? tree.terminate()
                : tree.running();
    }

    private ExitCode outcome(int code) {
        if (code == 0) {
            return ExitCode.OK;
        }
        say(command.getFirst() + " exited with code " + code + ".");
        return ExitCode.COMMAND_FAILED;
    }
}
