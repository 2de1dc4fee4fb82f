package io.ticketing.app.cli.drills;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.DeferredShutdown;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.TokenOption;
import io.ticketing.app.cli.base.terminal.TerminalText;
import io.ticketing.app.drills.application.ApplicationDrill;
import io.ticketing.app.drills.application.ApplicationRun;
import io.ticketing.app.drills.application.NodeAccident;
import io.ticketing.app.drills.application.RunHtml;
import io.ticketing.app.drills.application.RunJson;
import io.ticketing.app.drills.application.RunJunit;
import io.ticketing.app.drills.application.RunOutcome;
import io.ticketing.app.drills.application.RunText;
import io.ticketing.app.drills.application.UserCheck;
import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.LeadershipTransfers;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.NodeEvents;
import io.ticketing.app.drills.plans.FaultPlan;
import io.ticketing.app.drills.plans.PlayedFault;
import io.ticketing.observer.ObserverToken;
import java.io.IOException;
import java.util.List;

/** Runs {@code ticketing drill -- COMMAND}: prints the progress and the verdicts, and chooses the exit code. */
final class ApplicationDrillRunner {
    private final BaseCommand command;
    private final LocalClusterOption local;
    private final ReportFilesOption reports;

    ApplicationDrillRunner(BaseCommand command, LocalClusterOption local, ReportFilesOption reports) {
        this.command = command;
        this.local = local;
        this.reports = reports;
    }

    ExitCode run(ApplicationDrill.Request request) {
        try (DeferredShutdown _ = DeferredShutdown.withGracePeriod(Thread.currentThread()::interrupt)) {
            warnOfMissingCheck(request);
            ApplicationRun run = drill(request);
            command.textOut().line("");
            RunText.of(run, TerminalText::wrapped).forEach(command.textOut()::line);
            reports.write(() -> RunHtml.of(run), () -> RunJson.of(run), () -> RunJunit.of(run));
            return codeOf(run);
        } catch (IOException cannot) {
            return fail(ExitCode.USAGE, String.valueOf(cannot.getMessage()));
        } catch (InterruptedException signalled) {
            // The JVM is shutting down, and exits with the code of the signal.
            return ExitCode.UNCHECKED;
        }
    }

    /** This is no error, because the application may yet create the program. */
    private void warnOfMissingCheck(ApplicationDrill.Request request) throws InterruptedException {
        if (request.check().isPresent()) {
            UserCheck.missingProgram(request.check().get())
                    .ifPresent(program -> print("ticketing: warning: The check cannot be started, because " + program
                            + " is not an executable file or a program on the PATH. Unless the application creates"
                            + " it, press Ctrl-C and correct --check."));
        }
    }

    private ExitCode fail(ExitCode code, String sentence) {
        print("ticketing: " + sentence);
        return code;
    }

    private void print(String text) {
        command.errors().lines(text.lines().flatMap(line -> TerminalText.wrapped(line, RunText.COLUMNS).stream()));
    }

    private ApplicationRun drill(ApplicationDrill.Request request) throws IOException, InterruptedException {
        FaultPlan faults = request.plan();
        TokenOption tokens = command.environmentTokens();
        ObserverToken observerToken = tokens.observerToken();
        ClusterPlan plan = request.appliedTo(CertificateOptions.applyTo(
                local.plan(tokens.identity(), faults.nodes(), List.of(faults.wire())), command.serverFlags()));
        try (LocalCluster cluster = local.cluster(plan, new NodeEvents() {})) {
            LeadershipTransfers transfers = LeadershipTransfers.forPlan(plan, command.serverFlags());
            command.errors()
                    .line("Starting " + plan.size() + " nodes for wire "
                            + plan.wire().label() + ". The seed is " + request.seed() + ".");
            return new ApplicationDrill(request, cluster, transfers::transferFrom, new ProgressPrinter(faults))
                    .run(observerToken);
        } finally {
            local.cleanUp(plan);
        }
    }

    private ExitCode codeOf(ApplicationRun run) {
        return switch (RunOutcome.of(run)) {
            case WRONG -> ExitCode.VIOLATED;
            case CRASHED ->
                fail(
                        ExitCode.COMMAND_FAILED,
                        "The application exited with code " + run.command().exitCode()
                                + " before the drill stopped it. Look for the reason in its output above.");
            case UNCHECKED -> ExitCode.UNCHECKED;
            case ENDED_EARLY ->
                fail(
                        ExitCode.UNCHECKED,
                        "The application ended before all faults had hit it. Let it run until the drill stops it.");
            case SOUND -> ExitCode.OK;
        };
    }

    /** Prints to standard error, so that standard output has only the report. */
    private final class ProgressPrinter implements ApplicationDrill.Progress {
        private final FaultPlan plan;
        private int finished;

        ProgressPrinter(FaultPlan plan) {
            this.plan = plan;
        }

        @Override
        public void onStart(String addresses) {
            print("Starting the application with TICKETING_SERVERS=" + addresses);
        }

        @Override
        public void onOutput(String text) {
            command.err().print(text);
            command.err().flush();
        }

        @Override
        public void onFault(PlayedFault fault) {
            finished++;
            String outcome = fault.notExercised()
                    .map(reason -> "was not exercised. " + reason)
                    .orElse("is over.");
            print("[" + finished
                    + (plan.isThorough() ? "" : "/" + plan.faults().size()) + "] "
                    + fault.planned().label() + " " + outcome);
        }

        @Override
        public void onAccident(NodeAccident accident) {
            print(accident.sentence());
        }

        @Override
        public void onCheck() {
            command.errors().line("Running the check.");
        }
    }
}
