package io.ticketing.net;

import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Tells failures to connect apart without reading their text, which is in the system's language. Any thread. */
public final class ConnectFailure {
    /** A refusal takes a round trip, on Windows three; no system gives up on a silent host sooner than this. */
    private static final Duration LONGEST_REFUSAL = Duration.ofSeconds(15);

    private ConnectFailure() {}

    /**
     * Whether the host answered that nothing listens on the port.
     *
     * @param elapsedNanos how long the attempt took: Java has one type for a refusal and for the system's own time-out
     */
    public static boolean isRefusal(Throwable failure, long elapsedNanos) {
        return failure instanceof ConnectException
                && !(failure instanceof ConnectTimeoutException)
                && elapsedNanos < LONGEST_REFUSAL.toNanos();
    }

    /** Chooses which error of two addresses to report: a refusal shows that the host is there, so it wins over any other. */
    static <T extends Throwable> T moreTelling(@Nullable T earlier, T later) {
        return earlier == null || (isRefusal(later, 0) && !isRefusal(earlier, 0)) ? later : earlier;
    }
}
