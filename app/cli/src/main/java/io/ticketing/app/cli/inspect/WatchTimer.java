package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.connection.LinkProblem;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.Nodes;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the time limit of {@code --seconds}. The time starts when the server is first observed or found unreachable,
 * so that a busy machine or a large table does not use it up. Instants are monotonic. This class is not thread-safe.
 */
final class WatchTimer {
    /** How long to wait for the keys of a server that accepts the connection but never sends them. */
    static final long SNAPSHOT_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final long seconds;
    private long startNanos;
    private boolean hasSeen;

    /**
     * Creates a timer.
     *
     * @param seconds the time limit, or 0 for none
     */
    WatchTimer(long seconds, long nowNanos) {
        this.seconds = seconds;
        this.startNanos = nowNanos + SNAPSHOT_TIMEOUT_NANOS;
    }

    boolean isLimited() {
        return seconds > 0;
    }

    /**
     * Returns the exit code after the time is up. If the server was never reached it prints an error, so that empty
     * output is not mistaken for an idle server.
     */
    ExitCode end(Printer err) {
        if (hasSeen) {
            return ExitCode.OK;
        }
        err.line("ticketing: The server could not be observed within " + seconds
                + " s. Run \"ticketing doctor\" to find the cause.");
        return ExitCode.NO_CONNECTION;
    }

    /**
     * Returns whether the time is up. Call this method several times a second, because it also starts the timer once
     * the server is observed or found unreachable.
     */
    boolean isOver(Nodes nodes, long nowNanos) {
        hasSeen |= nodes.link().isLive() || nodes.link() instanceof Link.NoLeader;
        if (nowNanos - startNanos < 0
                && (nodes.link().isLive() || LinkProblem.of(nodes).isPresent())) {
            startNanos = nowNanos;
        }
        return isLimited() && nowNanos - startNanos >= TimeUnit.SECONDS.toNanos(seconds);
    }
}
