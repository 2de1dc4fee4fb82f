package io.ticketing.app.cli.drills;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.DeferredShutdown;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.drills.byhand.RepeatReports;
import io.ticketing.app.drills.byhand.TestLog;
import io.ticketing.app.drills.byhand.TestPage;
import io.ticketing.app.drills.byhand.TestRecord;
import io.ticketing.app.drills.byhand.TestWords;
import io.ticketing.app.drills.byhand.UnattendedTest;
import io.ticketing.app.drills.demo.sandbox.EmbeddedSandbox;
import io.ticketing.app.drills.plans.FaultPlan;
import io.ticketing.app.drills.plans.RepeatedPlan;
import io.ticketing.app.operations.platform.words.Formats;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Runs {@code ticketing drill --plan} without an application: prints the test, and chooses the exit code. */
final class PlanRunner {
    private final BaseCommand command;
    private final ReportFilesOption reports;

    PlanRunner(BaseCommand command, ReportFilesOption reports) {
        this.command = command;
        this.reports = reports;
    }

    ExitCode run(FaultPlan plan, String name, long seed) {
        try (DeferredShutdown _ = DeferredShutdown.withGracePeriod(Thread.currentThread()::interrupt)) {
            command.errors()
                    .line("Playing " + name + " on " + plan.nodes() + " new nodes for wire "
                            + plan.wire().label() + ". The seed is " + seed + ".");
            EmbeddedSandbox sandbox = new EmbeddedSandbox(_ -> () -> {}, 0, _ -> {});
            TestRecord test = new UnattendedTest(sandbox.lab(), sandbox).play(plan, name, seed);
            RepeatedPlan repeated = test.repeated().orElseThrow();
            print(test, repeated);
            RepeatReports forPrograms = new RepeatReports(test, repeated);
            reports.write(() -> TestPage.of(test, Optional.empty()), forPrograms::json, forPrograms::junit);
            return DrillCommand.codeOf(forPrograms.verdict());
        } catch (IOException cannot) {
            command.errors().line("ticketing: " + cannot.getMessage());
            return ExitCode.USAGE;
        } catch (InterruptedException signalled) {
            // The JVM is shutting down, and exits with the code of the signal.
            return ExitCode.UNCHECKED;
        }
    }

    private void print(TestRecord test, RepeatedPlan repeated) {
        Printer out = command.textOut();
        long fromNanos = test.fromNanos();
        List<TestLog.Line> log = TestLog.of(test);
        int width = log.stream().mapToInt(line -> line.subject().length()).max().orElse(1);
        log.forEach(line -> out.line(String.format(
                "%14s  %-" + width + "s  %s",
                Formats.sinceStart(TimeUnit.NANOSECONDS.toMillis(Math.max(0, line.atNanos() - fromNanos))),
                line.subject(),
                line.sentence())));
        out.line("");
        TestWords words = new TestWords(test);
        words.figures().forEach(figure -> out.line(String.format("%-18s %s", figure.name(), figure.value())));
        out.line("");
        words.comparison(repeated).forEach(out::line);
    }
}
