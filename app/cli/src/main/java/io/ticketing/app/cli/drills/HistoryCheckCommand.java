package io.ticketing.app.cli.drills;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.arguments.DurationArgument;
import io.ticketing.app.drills.results.ClientHistoryFile;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.file.UnreadableText;
import io.ticketing.history.History;
import io.ticketing.history.HistoryChecker;
import io.ticketing.history.Operation;
import io.ticketing.history.OperationText;
import io.ticketing.history.Verdict;
import io.ticketing.history.Violation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code ticketing history check}. */
@CommandLine.Command(
        name = "check",
        description = "Check whether a correct lock service could have given the replies in a client history.",
        footer = "  ticketing drill --history drill.jsonl && ticketing history check drill.jsonl")
final class HistoryCheckCommand extends BaseCommand {
    private static final int MAX_SHOWN = 10;
    private static final long NANOS_PER_MILLI = 1_000_000;

    @Option(
            names = "--slack",
            paramLabel = "MILLIS",
            converter = DurationArgument.Millis.class,
            description = "How many milliseconds early a lease may end, to allow for a server whose clock runs fast"
                    + " (default: 0).")
    private int slackMillis;

    @Parameters(
            index = "0",
            paramLabel = "FILE",
            description = "The client history, with one JSON object for each operation on its own line.")
    private Path file = Path.of("");

    @Override
    protected ExitCode run() {
        try {
            return check(ClientHistoryFile.read(file));
        } catch (UnreadableText unreadable) {
            return fail(ExitCode.USAGE, unreadable.sentence(file.toString()));
        } catch (IOException unreadable) {
            return fail(ExitCode.USAGE, String.valueOf(unreadable.getMessage()));
        }
    }

    private ExitCode check(ClientHistoryFile.Content content) {
        History history = content.history();
        HistoryChecker checker = new HistoryChecker(slackMillis * NANOS_PER_MILLI, HistoryChecker.STRICT.maxSteps());
        return switch (checker.check(history)) {
            case Verdict.Possible _
            when content.isCut() ->
                fail(
                        ExitCode.UNCHECKED,
                        "The check is incomplete. " + file
                                + " is truncated in its last line. The lines before it contain no violation. Copy"
                                + " the file again, or remove that line.");
            case Verdict.Possible _
            when history.operations().isEmpty() ->
                fail(
                        ExitCode.UNCHECKED,
                        "The check is incomplete. " + file
                                + " contains no operations. Check that it is the right file.");
            case Verdict.Possible possible -> reportPossible(possible);
            case Verdict.GaveUp gaveUp -> fail(ExitCode.UNCHECKED, "The check is incomplete. " + gaveUp.reason());
            case Verdict.Broken broken -> reportViolations(broken.violations(), origin(history));
        };
    }

    private ExitCode reportPossible(Verdict.Possible possible) {
        textOut()
                .line(Formats.counted(possible.operations(), "operation")
                        + ": a correct lock service could have given these replies.");
        return ExitCode.OK;
    }

    private ExitCode reportViolations(List<Violation> violations, long originNanos) {
        textOut()
                .line("No correct lock service could have given these replies. Violations: " + violations.size() + ".");
        violations.stream().limit(MAX_SHOWN).forEach(violation -> show(violation, originNanos));
        if (violations.size() > MAX_SHOWN) {
            textOut().line("");
            textOut().line("And " + (violations.size() - MAX_SHOWN) + " more.");
        }
        return ExitCode.VIOLATED;
    }

    private void show(Violation violation, long originNanos) {
        textOut().line("");
        textOut().line(violation.rule().title() + ". " + violation.sentence());
        violation.evidence().forEach(operation -> textOut().line(OperationText.line(operation, originNanos)));
    }

    private static long origin(History history) {
        return history.operations().stream()
                .mapToLong(Operation::callNanos)
                .min()
                .orElse(0);
    }
}
