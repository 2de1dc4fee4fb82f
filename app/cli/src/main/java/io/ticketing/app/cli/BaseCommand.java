package io.ticketing.app.cli;

import io.ticketing.server.config.ServerFlags;
import java.io.PrintWriter;
import java.util.concurrent.Callable;

/** What all commands have: a place to print to, and an exit code. */
abstract class BaseCommand extends CommandPart implements Callable<Integer> {
    /** Does what is asked. */
    abstract ExitCode run() throws InterruptedException;

    @Override
    public final Integer call() throws InterruptedException {
        try {
            return run().number();
        } catch (OutOfMemoryError full) {
            if (!String.valueOf(full.getMessage()).startsWith("Java heap")) {
                throw full;
            }
            // What filled the heap is garbage by now.
            long mebibytes = Runtime.getRuntime().maxMemory() >> 20;
            String sentence = "The command has run out of memory, with a heap of " + mebibytes
                    + " MiB. Give Java more, as with JAVA_TOOL_OPTIONS=-Xmx2g.";
            return fail(ExitCode.BROKEN, sentence).number();
        }
    }

    final TokenOption environmentTokens() {
        return new TokenOption(spec);
    }

    /** What was typed for its {@link SettingOptions}. */
    final ServerFlags serverFlags() {
        return SettingOptions.given(spec);
    }

    final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    final PrintWriter err() {
        return spec.commandLine().getErr();
    }

    final Printer words() {
        return new Printer(out(), false);
    }

    final Printer errors() {
        return new Printer(spec.commandLine().getErr(), false);
    }

    final OutcomePrinter outcomes(boolean json) {
        return new OutcomePrinter(new Printer(out(), json), errors());
    }

    /** Whoever reads a program's output expects one shape. */
    final void checkOneShape(boolean json, boolean csv) {
        if (json && csv) {
            throw wrong("--json and --csv are two ways to print the same. Give one of them.");
        }
    }

    final ExitCode fail(ExitCode code, String sentence) {
        errors().line("ticketing: " + sentence);
        return code;
    }
}
