package io.ticketing.app.cli.servers;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.base.terminal.TerminalText;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.server.check.StartFinding;
import io.ticketing.server.check.StartFinding.Status;
import io.ticketing.server.config.ConfigOutcome;
import io.ticketing.server.config.ConfigProblem;
import java.util.List;

/** Prints the result of {@code ticketing serve --check}, one line for each check. */
final class CheckReport {
    private static final int WHAT_COLUMNS = 18;

    private final Printer out;

    CheckReport(Printer out) {
        this.out = out;
    }

    /** Prints the errors in the settings. No other check can run while the settings are invalid. */
    ExitCode print(ConfigOutcome.Invalid invalid) {
        invalid.problems().forEach(problem -> line("WRONG", "settings", problem.toString()));
        return end(invalid.problems().size());
    }

    ExitCode print(List<ConfigProblem> warnings, List<StartFinding> checked) {
        line("ok", "settings", "the flags, the environment and the configuration file are valid");
        warnings.forEach(warning -> line("warn", "settings", warning.toString()));
        checked.forEach(one -> line(mark(one.status()), one.what(), one.sentence()));
        return end(checked.stream().filter(one -> one.status() == Status.WRONG).count());
    }

    private void line(String mark, String what, String sentence) {
        out.line(TerminalText.left(mark, 5) + " " + TerminalText.left(what, WHAT_COLUMNS) + "  " + sentence);
    }

    private static String mark(Status status) {
        return switch (status) {
            case FINE -> "ok";
            case WARNING -> "warn";
            case WRONG -> "WRONG";
        };
    }

    private ExitCode end(long wrong) {
        out.line(
                wrong == 0
                        ? "The server would start. Its stored locks, if it has any, were not checked."
                        : "The server would not start: " + Formats.counted(wrong, "error") + ".");
        return wrong == 0 ? ExitCode.OK : ExitCode.USAGE;
    }
}
