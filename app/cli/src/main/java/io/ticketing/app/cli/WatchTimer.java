package io.ticketing.app.cli;

import io.ticketing.app.state.Link;
import io.ticketing.app.state.Nodes;
import java.util.concurrent.TimeUnit;

/**
 * The time of {@code --seconds}. It runs from when the server is first seen or found unreachable, so that neither a busy machine nor
 * a large table uses it up. Instants are monotonic. One thread.
 */
final class WatchTimer {
    /** For a server that answers and never tells its keys. */
    static final long READING_PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final long seconds;
    private long startNanos;
    private boolean hasSeen;

    /** @param seconds 0 for no limit */
    WatchTimer(long seconds, long nowNanos) {
        this.seconds = seconds;
        this.startNanos = nowNanos + READING_PATIENCE_NANOS;
    }

    boolean isLimited() {
        return seconds > 0;
    }

    /** How a watch ends whose time is over: that nothing was printed must not pass for a quiet server. */
    ExitCode end(Printer err) {
        if (hasSeen) {
            return ExitCode.OK;
        }
        err.line("ticketing: Nothing was seen of the server in " + seconds
                + " s. \"ticketing doctor\" looks for the cause.");
        return ExitCode.NO_CONNECTION;
    }

    /** To be asked some times a second. */
    boolean isOver(Nodes nodes, long nowNanos) {
        hasSeen |= nodes.link().isLive() || nodes.link() instanceof Link.NoLeader;
        if (nowNanos - startNanos < 0
                && (nodes.link().isLive() || LinkProblem.of(nodes).isPresent())) {
            startNanos = nowNanos;
        }
        return isLimited() && nowNanos - startNanos >= TimeUnit.SECONDS.toNanos(seconds);
    }
}
