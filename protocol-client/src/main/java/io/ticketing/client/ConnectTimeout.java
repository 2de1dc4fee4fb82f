package io.ticketing.client;

import java.math.BigDecimal;
import java.time.Duration;

/**
 * How long a node is given to take a connection and to finish its handshake. Where others could serve, one that is off or hung
 * must not use up the time of the requests that wait: half a second at first, doubled with each round in which none was ready,
 * so that slow ways are found as well.
 */
final class ConnectTimeout {
    private static final Duration FIRST = Duration.ofMillis(500);
    private static final int DOUBLINGS = 3;

    private ConnectTimeout() {}

    /**
     * That of one attempt.
     *
     * @param attempt 1 for the first since a connection that lasted
     * @param nodes that there are to connect to
     * @param most for the last node that is left, and never more
     */
    static Duration of(int attempt, int nodes, Duration most) {
        if (nodes == 1) {
            return most;
        }
        Duration timeout = FIRST.multipliedBy(1L << Math.min(DOUBLINGS, (attempt - 1) / nodes));
        return timeout.compareTo(most) < 0 ? timeout : most;
    }

    /** In seconds, for people. */
    static String text(Duration timeout) {
        return BigDecimal.valueOf(timeout.toMillis(), 3).stripTrailingZeros().toPlainString();
    }
}
