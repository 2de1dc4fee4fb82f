package io.ticketing.net;

import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Classifies connection failures without reading their messages, which are in the operating system's language. This
 * class is thread-safe.
 */
public final class ConnectFailure {
    /**
     * A connection attempt that fails within this time counts as refused, and a slower one as timed out. A refusal
     * takes one round trip, or three on Windows, and no operating system times out sooner than this.
     */
    private static final Duration MAX_REFUSAL_TIME = Duration.ofSeconds(15);

    private ConnectFailure() {}

    /**
     * Returns whether the host answered that nothing is listening on the port.
     *
     * @param elapsedNanos how long the attempt took, which is needed because Java throws the same type for a refusal
     *     and for the operating system's timeout
     */
    public static boolean isRefusal(Throwable failure, long elapsedNanos) {
        return failure instanceof ConnectException
                && !(failure instanceof ConnectTimeoutException)
                && elapsedNanos < MAX_REFUSAL_TIME.toNanos();
    }

    /** Chooses which of two errors to report. A refusal is preferred, because it shows that the host is reachable. */
    static <T extends Throwable> T moreInformative(@Nullable T earlier, T later) {
        return earlier == null || (isRefusal(later, 0) && !isRefusal(earlier, 0)) ? later : earlier;
    }
}
