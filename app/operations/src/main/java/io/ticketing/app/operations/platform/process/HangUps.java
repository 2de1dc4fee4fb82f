package io.ticketing.app.operations.platform.process;

import java.io.FileInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Lets a service outlive SIGHUP, which log rotation and operators send out of habit. The service still stops if the
 * signal means that its terminal has closed, so that no forgotten process keeps its ports.
 */
public final class HangUps {
    /** A shell that exits sends the signal first, and gives up the terminal afterwards. Nothing reports the second step. */
    private static final Duration TERMINAL_WATCH = Duration.ofSeconds(10);

    private static final Duration POLL = Duration.ofMillis(100);

    private HangUps() {}

    /**
     * Installs the handler.
     *
     * @param log gets a sentence for each signal, and for the stop
     */
    public static void outlive(Consumer<String> log) {
        boolean hadTerminal = hasTerminal();
        Signals.handle("HUP", exitCode -> {
            if (!hadTerminal || hasTerminal()) {
                log.accept("SIGHUP was ignored. Restart the process to apply new settings, or stop it with SIGTERM.");
            }
            if (hadTerminal && losesTerminal()) {
                log.accept("The terminal was closed (SIGHUP), so the process stops.");
                Runtime.getRuntime().exit(exitCode);
            }
        });
    }

    private static boolean losesTerminal() {
        try {
            for (long left = TERMINAL_WATCH.dividedBy(POLL); left > 0 && hasTerminal(); left--) {
                Thread.sleep(POLL);
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
        return !hasTerminal();
    }

    /** Asks for the controlling terminal, because the standard streams may be redirected. */
    private static boolean hasTerminal() {
        try (var _ = new FileInputStream("/dev/tty")) {
            return true;
        } catch (IOException none) {
            return false;
        }
    }
}
