package io.ticketing.app.cli.learn;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.arguments.DurationArgument;
import io.ticketing.app.cli.base.connection.FirstConnection;
import io.ticketing.app.cli.base.connection.ServerOption;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.read.ReadOutcome;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import io.ticketing.app.learn.lessons.run.RealServerCheck;
import io.ticketing.app.learn.lessons.run.ScenarioRun;
import io.ticketing.app.learn.lessons.run.ServerRun;
import io.ticketing.app.learn.lessons.run.StepReport;
import io.ticketing.app.learn.puzzles.Puzzle;
import io.ticketing.app.learn.puzzles.PuzzleFiles;
import io.ticketing.app.learn.puzzles.PuzzleReader;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.yaml.YamlProblem;
import io.ticketing.file.PathText;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code ticketing scenario run}. */
@CommandLine.Command(
        name = "run",
        description = {
            "Run scenarios and report the steps that do not behave as expected.",
            "They run on a simulated lock table, or with --server or --profile on a real server.",
            "For a puzzle, a search over all schedules checks whether it can be won, as its file claims."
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
            description = "A scenario or puzzle file, or the name of a bundled one (default: all bundled scenarios).")
    private List<String> files = new ArrayList<>();

    private final List<Check> checks = new ArrayList<>();
    private final List<YamlProblem> problems = new ArrayList<>();

    /** Runs one file and prints its result. */
    private interface Check {
        boolean passes() throws InterruptedException;
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        List<String> wanted = files.isEmpty() ? ScenarioFiles.names() : files;
        wanted.forEach(this::plan);
        if (!problems.isEmpty()) {
            problems.forEach(problem -> errors().line("ticketing: " + problem));
            return ExitCode.USAGE;
        }
        int broken = 0;
        for (Check check : checks) {
            broken += check.passes() ? 0 : 1;
        }
        return broken == 0 ? ExitCode.OK : ExitCode.VIOLATED;
    }

    /** Reads a file, and adds either its check or its problems. */
    private void plan(String file) {
        if (PuzzleFiles.names().contains(file)) {
            checks.add(() -> passes(PuzzleFiles.read(file)));
            return;
        }
        switch (ScenarioArgument.read(file)) {
            case ReadOutcome.Valid(Scenario scenario) ->
                checks.add(() -> isOnServer() ? passesOnServer(scenario) : passes(scenario));
            case ReadOutcome.Unreadable refused when refused.isPuzzle() -> planPuzzle(PathText.read(file));
            case ReadOutcome.Unreadable(List<YamlProblem> found) -> problems.addAll(found);
        }
    }

    private void planPuzzle(Path file) {
        switch (PuzzleReader.read(file)) {
            case PuzzleReader.Valid(Puzzle puzzle) -> checks.add(() -> passes(puzzle));
            case PuzzleReader.Unreadable(List<YamlProblem> found) -> problems.addAll(found);
        }
    }

    private boolean isOnServer() {
        return server.isGiven() || server.tunnelOption().isPresent();
    }

    private boolean passes(Puzzle puzzle) {
        if (isOnServer()) {
            textOut().line("not run " + puzzle.name() + ": A puzzle is checked only on a simulated lock table.");
            return true;
        }
        PuzzleCheck check = PuzzleCheck.of(puzzle);
        textOut().line(check.report());
        return check.passes();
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

    private boolean isCluster() {
        return server.clientOptions().addresses().size() > 1 || server.isSeenAsCluster();
    }

    /**
     * Runs the scenario on the real server. A scenario that cannot run there is reported as "not run" and does not
     * count as failed.
     */
    private boolean passesOnServer(Scenario scenario) throws InterruptedException {
        boolean cluster = isCluster();
        String prefix = "scenario-" + HexFormat.of().toHexDigits(new SecureRandom().nextInt()) + ":";
        Optional<String> problem = RealServerCheck.problem(scenario, prefix, cluster, limitSeconds);
        if (problem.isPresent()) {
            textOut().line("not run " + scenario.name() + ": " + problem.get());
            return true;
        }
        try (ServerRun run = new ServerRun(
                scenario, prefix, _ -> server.openClient(new FirstConnection()), System::nanoTime, limitSeconds)) {
            return printResult(scenario, run.firstMismatch());
        }
    }
}
