package io.ticketing.app.cli.base;

import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.server.config.ServerFlags;
import java.io.PrintWriter;
import java.util.concurrent.Callable;

/** The base class of commands. It provides printers for output and errors, and turns the result into an exit code. */
public abstract class BaseCommand extends CommandPart implements Callable<Integer> {
    /** Runs the command. */
    protected abstract ExitCode run() throws InterruptedException;

    @Override
    public final Integer call() throws InterruptedException {
        try {
            return run().number();
        } catch (OutOfMemoryError full) {
            // The objects that filled the heap are unreachable now, so there is memory for the message.
            return fail(ExitCode.BROKEN, "The command has run out of memory" + memoryAdvice(full))
                    .number();
        } catch (Unreachable closed) {
            return fail(ExitCode.NO_CONNECTION, String.valueOf(closed.getMessage()))
                    .number();
        } finally {
            TunnelOption.closeTunnelOf(spec);
        }
    }

    private static String memoryAdvice(OutOfMemoryError full) {
        return String.valueOf(full.getMessage()).startsWith("Java heap")
                ? ", with a heap of " + (Runtime.getRuntime().maxMemory() >> 20)
                        + " MiB. Increase the heap, for example with JAVA_TOOL_OPTIONS=-Xmx2g."
                : " (" + full.getMessage() + "). Check the memory limits of this machine and of the JVM.";
    }

    public final TokenOption environmentTokens() {
        return new TokenOption(spec);
    }

    /** Returns the server settings that were given as options of this command. */
    public final ServerFlags serverFlags() {
        return SettingOptions.given(spec);
    }

    public final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    public final PrintWriter err() {
        return spec.commandLine().getErr();
    }

    public final Printer textOut() {
        return new Printer(out(), false);
    }

    public final Printer errors() {
        return new Printer(spec.commandLine().getErr(), false);
    }

    public final OutcomePrinter outcomes(boolean json) {
        return new OutcomePrinter(new Printer(out(), json), errors());
    }

    /** Rejects a command line that asks for both JSON and CSV. */
    public final void checkOneFormat(boolean json, boolean csv) {
        if (json && csv) {
            throw usageError("--json and --csv cannot be combined. Use one of them.");
        }
    }

    public final ExitCode fail(ExitCode code, String sentence) {
        errors().line("ticketing: " + sentence);
        return code;
    }
}
