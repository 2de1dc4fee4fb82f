package io.ticketing.app.cli.locks;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.CommandLines;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.client.AcquireRequest;
import io.ticketing.lock.LeaseEstimate;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the parts of {@code acquire --stop-before} that need no process. {@link AcquireProcessTest} has the others. */
class StopBeforeTest {
    private final StringWriter errors = new StringWriter();

    @ParameterizedTest
    @CsvSource({
        "30, 60000, RUN, 200",
        "30, 30050, RUN, 50",
        "30, 30000, TERMINATE, 200",
        "30, 1001, TERMINATE, 1",
        "30, 1000, KILL, 20",
        "30, 0, KILL, 200",
        "1, 1000, TERMINATE, 200",
        "1, 500, KILL, 20"
    })
    void theRemainingLeaseDecidesTheStepAndNoPauseSleepsThroughTheNext(
            int noticeSeconds, int remainingMillis, StopPlan.Step step, int pauseMillis) {
        StopPlan plan = new StopPlan.Before(ofSeconds(noticeSeconds));

        assertThat(plan.stepAt(ofMillis(remainingMillis))).isEqualTo(step);
        assertThat(plan.pauseAt(ofMillis(remainingMillis), ofMillis(200))).hasMillis(pauseMillis);
    }

    @ParameterizedTest
    @CsvSource({
        "--stop-before 5, needs a command",
        "--stop-before 0 -- true, at least 1 s",
        "--stop-before 30 -- true, shorter than the lease of 30 s",
        "--lease 1 --stop-before 1 -- true, a longer --lease"
    })
    void anOptionThatCannotWorkIsRefused(String options, String message) {
        PrintWriter err = new PrintWriter(errors, true);

        assertThat(CommandLines.run(err, err, ("acquire k " + options).split(" ", -1)))
                .isEqualTo(ExitCode.USAGE.number());
        assertThat(errors.toString()).contains(message);
    }

    @Test
    void aCommandIsNotStartedIfItsTimeIsOverAlready() throws InterruptedException {
        LeaseEstimate lease = LeaseEstimate.start(new AcquireRequest(KeySet.of(Key.of("k")), 0, 5, 1));
        lease.stop();
        AtomicBoolean isReleased = new AtomicBoolean();
        GuardedProgram program = new GuardedProgram(
                List.of("./work"),
                new Printer(new PrintWriter(errors, true), false),
                new CompletableFuture<>(),
                lease,
                30,
                new StopPlan.Before(ofSeconds(10)));

        ExitCode code = program.run(1, () -> {}, () -> {
            isReleased.set(true);
            return ExitCode.OK;
        });

        assertThat(code).isEqualTo(ExitCode.COMMAND_FAILED);
        assertThat(isReleased).isTrue();
        assertThat(errors.toString()).contains("./work was not started");
    }
}
