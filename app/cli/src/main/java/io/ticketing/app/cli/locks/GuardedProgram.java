package io.ticketing.app.cli.locks;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.platform.process.ProcessTree;
import io.ticketing.lock.LeaseEstimate;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Runs a program while a lock is held. The lock is released only after the program and all processes that it started
 * have exited. A {@link StopPlan} can end them before the lease does.
 */
final class GuardedProgram {
    private static final Duration TICK = Duration.ofMillis(200);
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
    private final StopPlan plan;
    private StopPlan.Step lastStep = StopPlan.Step.RUN;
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
            int leaseSeconds,
            StopPlan plan) {
        this.command = List.copyOf(command);
        this.err = err;
        this.shutdownRequested = shutdownRequested;
        this.lease = lease;
        this.leaseSeconds = leaseSeconds;
        this.plan = plan;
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
        if (!shutdownRequested.isDone() && isStopping()) {
            err.line("ticketing: " + command.getFirst() + " was stopped, so its work may be incomplete."
                    + (after == ExitCode.OK ? " The lock is released." : "")
                    + " If it needs more time, use a longer --lease.");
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
        if (dueStep() != StopPlan.Step.RUN) {
            say(command.getFirst() + " was not started, because less of the lease is left than --stop-before asks for."
                    + " Try again, or use a longer --lease.");
            return ExitCode.COMMAND_FAILED;
        }
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put("TICKETING_FENCING_TOKEN", Long.toUnsignedString(token));
        try (ProcessTree tree = ProcessTree.start(builder)) {
            onStart.run();
            awaitProgramOrSignal(tree);
            awaitAll(tree);
            return isStopping()
                    ? ExitCode.COMMAND_FAILED
                    : outcome(tree.program().exitValue());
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
                !shutdownRequested.isDone()
                        && dueStep() == StopPlan.Step.RUN
                        && !tree.program().waitFor(pause());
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
            if (ticks++ == TICKS_PER_SECOND && !isStopping()) {
                say("The lock is kept until all processes that " + command.getFirst()
                        + " started have exited. Waiting for process "
                        + left.getFirst().pid() + ".");
            }
            Thread.sleep(pause());
        }
    }

    private List<ProcessHandle> left(ProcessTree tree) throws InterruptedException {
        if (isStopping()) {
            return stop(tree);
        }
        Process program = tree.program();
        boolean isSignalled =
                shutdownRequested.isDone() || (!program.isAlive() && ENDED_BY_SIGNAL.contains(program.exitValue()));
        List<ProcessHandle> left = isSignalled ? tree.terminate() : tree.running();
        return left.isEmpty() || dueStep() == StopPlan.Step.RUN ? left : stop(tree);
    }

    /** Takes the step that is due. After a pause of this process, that can be the kill without an earlier SIGTERM. */
    private List<ProcessHandle> stop(ProcessTree tree) throws InterruptedException {
        StopPlan.Step step = dueStep();
        boolean isNew = step != lastStep;
        List<ProcessHandle> left =
                step == StopPlan.Step.KILL ? tree.kill() : isNew ? tree.terminateAll() : tree.terminate();
        if (isNew && !left.isEmpty()) {
            lastStep = step;
            say(
                    step == StopPlan.Step.KILL
                            ? "The lease leaves no more time. Killing " + command.getFirst() + " and its processes."
                            : "The lease of " + leaseSeconds + " s is about to end. Stopping " + command.getFirst()
                                    + " and its processes.");
        }
        return left;
    }

    private boolean isStopping() {
        return lastStep != StopPlan.Step.RUN;
    }

    private StopPlan.Step dueStep() {
        return plan.stepAt(lease.remaining());
    }

    private Duration pause() {
        return plan.pauseAt(lease.remaining(), TICK);
    }

    private ExitCode outcome(int code) {
        if (code == 0) {
            return ExitCode.OK;
        }
        say(command.getFirst() + " exited with code " + code + ".");
        return ExitCode.COMMAND_FAILED;
    }
}
