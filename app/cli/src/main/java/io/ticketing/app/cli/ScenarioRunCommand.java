package io.ticketing.app.cli;

import io.ticketing.app.scenario.Scenario;
import io.ticketing.app.scenario.read.ReadOutcome;
import io.ticketing.app.scenario.read.ScenarioFiles;
import io.ticketing.app.scenario.read.ScenarioReader;
import io.ticketing.app.scenario.run.RealServerCheck;
import io.ticketing.app.scenario.run.ScenarioRun;
import io.ticketing.app.scenario.run.ServerRun;
import io.ticketing.app.scenario.run.StepReport;
import io.ticketing.app.words.AppProblem;
import io.ticketing.app.words.Formats;
import io.ticketing.app.yaml.ScenarioProblem;
import io.ticketing.file.PathText;
import java.nio.file.InvalidPathException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code ticketing scenario run}. */
@CommandLine.Command(
        name = "run",
        description = {
            "Run scenarios and report the steps that do not behave as expected.",
            "They run on a simulated lock table, or with --server or --profile on a real server."
        },
        footer = {
            "  ticketing scenario run",
            "  ticketing scenario run a1-new-key my/scenario.yaml",
            "  ticketing scenario run --server 127.0.0.1:5225 r1-hand-over"
        })
final class ScenarioRunCommand extends BaseCommand {
    @Mixin
    private ServerOption server = new ServerOption();

    @Option(
            names = "--time-limit",
            paramLabel = "SECONDS",
            converter = DurationArgument.Seconds.class,
            defaultValue = "60",
            description = "The time limit for each scenario with --server, in seconds (default: ${DEFAULT-VALUE}).")
    private int limitSeconds;

    @Parameters(
            paramLabel = "FILE",
            description = "A scenario file, or the name of a bundled scenario (default: all bundled scenarios).")
    private List<String> files = new ArrayList<>();

    @Override
    ExitCode run() throws InterruptedException {
        List<String> wanted = files.isEmpty() ? ScenarioFiles.names() : files;
        List<ReadOutcome> read = wanted.stream().map(ScenarioRunCommand::read).toList();
        List<ScenarioProblem> problems =
                read.stream().flatMap(ScenarioRunCommand::problems).toList();
        if (!problems.isEmpty()) {
            problems.forEach(problem -> errors().line("ticketing: " + problem));
            return ExitCode.USAGE;
        }
        boolean isOnServer = isGiven("--server")
                || isGiven("--profile")
                || server.tunnelOption().isPresent();
        int broken = 0;
        for (ReadOutcome outcome : read) {
            Scenario scenario = ((ReadOutcome.Valid) outcome).scenario();
            broken += (isOnServer ? passesOnServer(scenario) : passes(scenario)) ? 0 : 1;
        }
        return broken == 0 ? ExitCode.OK : ExitCode.VIOLATED;
    }

    private static ReadOutcome read(String file) {
        if (ScenarioFiles.has(file)) {
            return ScenarioFiles.read(file);
        }
        try {
            return ScenarioReader.read(PathText.read(file));
        } catch (InvalidPathException noPath) {
            return new ReadOutcome.Unreadable(
                    List.of(new ScenarioProblem(file, AppProblem.of("scenario.path", noPath.getReason()))));
        }
    }

    private static Stream<ScenarioProblem> problems(ReadOutcome outcome) {
        return outcome instanceof ReadOutcome.Unreadable unreadable ? unreadable.problems().stream() : Stream.empty();
    }

    private boolean passes(Scenario scenario) {
        return printResult(scenario, ScenarioRun.firstMismatch(scenario));
    }

    private boolean printResult(Scenario scenario, Optional<StepReport> mismatch) {
        mismatch.ifPresentOrElse(
                report -> textOut()
                        .line("failed  " + scenario.locationOf(report.step()) + ": "
                                + report.mismatch().orElseThrow()),
                () -> textOut()
                        .line("passed  " + scenario.name() + ", "
                                + Formats.counted(scenario.steps().size(), "step")));
        return mismatch.isEmpty();
    }

    /**
     * Runs the scenario on the real server. A scenario that cannot run there is reported as "not run" and does not
     * count as failed.
     */
    private boolean passesOnServer(Scenario scenario) throws InterruptedException {
        boolean cluster = server.clientOptions().addresses().size() > 1;
        String prefix = "scenario-" + HexFormat.of().toHexDigits(new SecureRandom().nextInt()) + ":";
        Optional<String> problem = RealServerCheck.problem(scenario, prefix, cluster, limitSeconds);
        if (problem.isPresent()) {
            textOut().line("not run " + scenario.name() + ": " + problem.get());
            return true;
        }
        try (ServerRun run =
                new ServerRun(scenario, prefix, _ -> server.openClient(), System::nanoTime, limitSeconds)) {
            return printResult(scenario, run.firstMismatch());
        }
    }
}
