package io.ticketing.app.operations.connection.tunnel;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one program of a tunnel whenever a connection needs it. Clients reconnect by themselves, so their next attempt
 * restarts a program that has ended, and a program that nobody needs stays down. This class is thread-safe.
 */
final class Supervisor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);
    private static final Duration FIRST_DELAY = Duration.ofMillis(250);
    /** The delay stops growing at 16 s. */
    private static final int MAX_DOUBLINGS = 6;
    /** A program that has worked for this long is restarted after the shortest delay again. */
    private static final Duration STABLE = Duration.ofSeconds(10);
    /** Limits the failed attempts in which the user is asked. Some servers hang up on a wrong password without a reason. */
    private static final int MAX_FAILED_LOGINS = 3;

    private final TunnelProgram program;
    private final TunnelOptions options;
    private final TunnelPrompts prompts;

    private CompletableFuture<TunnelProcess> current = new CompletableFuture<>();
    /** The time from which the program may be started, or empty while it runs and after a final failure. */
    private OptionalLong startAtNanos;

    private @Nullable Thread runner;
    private int failures;
    private int failedLogins;
    private boolean isClosed;

    Supervisor(TunnelProgram program, TunnelOptions options, TunnelPrompts prompts) {
        this.program = program;
        this.options = options;
        this.prompts = prompts;
        startAtNanos = OptionalLong.of(now());
    }

    static TunnelFailure closed() {
        return TunnelFailure.permanent(AppProblem.of("tunnel.closed"));
    }

    /** Returns the program once it listens. Between two attempts, the stage fails with the last attempt's reason. */
    synchronized CompletionStage<TunnelProcess> listening() {
        if (isClosed) {
            return CompletableFuture.failedFuture(closed());
        }
        if (startAtNanos.isPresent() && now() - startAtNanos.getAsLong() >= 0) {
            CompletableFuture<TunnelProcess> attempt = new CompletableFuture<>();
            current = attempt;
            startAtNanos = OptionalLong.empty();
            boolean isFirst = runner == null;
            runner = Thread.ofPlatform().daemon().name("tunnel").start(() -> run(attempt, isFirst));
        }
        return current;
    }

    private void run(CompletableFuture<TunnelProcess> attempt, boolean isFirst) {
        TunnelFailure failure;
        try (TunnelProcess process = TunnelProcess.start(program)) {
            failure = supervise(process, attempt, isFirst);
        } catch (TunnelFailure notStarted) {
            failure = notStarted;
        } catch (InterruptedException byClose) {
            failure = closed();
        } catch (RuntimeException | Error bug) {
            LOG.error("A tunnel has failed unexpectedly.", bug);
            failure = TunnelFailure.permanent(AppProblem.of("tunnel.start", Problem.from(bug)));
        }
        attempt.completeExceptionally(scheduleRestart(failure));
    }

    private TunnelFailure supervise(TunnelProcess process, CompletableFuture<TunnelProcess> attempt, boolean isFirst)
            throws InterruptedException {
        LoginInstructions instructions = new LoginInstructions(process.output(), prompts, options, isFirst);
        try (instructions) {
            process.awaitListening(options, instructions);
        } catch (TunnelFailure failure) {
            // Other failures have no limit, because the tunnel must outlast a network outage of any length.
            return process.hasAskedUser() || instructions.areUnanswered() ? countFailedLogin(failure) : failure;
        }
        long since = now();
        attempt.complete(process);
        TunnelFailure end = process.awaitEnd();
        countRun(Duration.ofNanos(now() - since));
        return end;
    }

    private synchronized TunnelFailure countFailedLogin(TunnelFailure failure) {
        failedLogins++;
        return failure.isFinal() || failedLogins < MAX_FAILED_LOGINS
                ? failure
                : TunnelFailure.permanent(AppProblem.of("tunnel.ssh.gaveup", failedLogins, failure.problem()));
    }

    private synchronized void countRun(Duration length) {
        failedLogins = 0;
        if (length.compareTo(STABLE) >= 0) {
            failures = 0;
        }
    }

    private synchronized TunnelFailure scheduleRestart(TunnelFailure failure) {
        if (isClosed) {
            return closed();
        }
        if (failures == 0 || failure.isFinal()) {
            LOG.info("A tunnel is down: {}", failure.problem());
        }
        current = CompletableFuture.failedFuture(failure);
        if (!failure.isFinal()) {
            startAtNanos = OptionalLong.of(now() + (FIRST_DELAY.toNanos() << failures));
            failures = Math.min(failures + 1, MAX_DOUBLINGS);
        }
        return failure;
    }

    private long now() {
        return options.backoffNanos().getAsLong();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (runner != null) {
            runner.interrupt();
        }
    }
}
