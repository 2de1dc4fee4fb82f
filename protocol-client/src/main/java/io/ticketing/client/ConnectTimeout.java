package io.ticketing.client;

import java.math.BigDecimal;
import java.time.Duration;

/**
 * Computes how long a node may take to accept a connection and to finish the handshake. In a cluster, a node that is
 * down or hung must not use up the time of the waiting requests. The timeout therefore starts at half a second. It
 * doubles each time that all nodes were tried without success, so that slow networks work too.
 */
final class ConnectTimeout {
    private static final Duration FIRST = Duration.ofMillis(500);
    private static final int DOUBLINGS = 3;

    private ConnectTimeout() {}

    /**
     * Returns the timeout for one attempt.
     *
     * @param attempt the number of the attempt, counted from 1 since the last stable connection
     * @param nodes the number of nodes that the client can try
     * @param most the upper limit, which is used in full if there is only one node
     */
    static Duration of(int attempt, int nodes, Duration most) {
        if (nodes == 1) {
            return most;
        }
        Duration timeout = FIRST.multipliedBy(1L << Math.min(DOUBLINGS, (attempt - 1) / nodes));
        return timeout.compareTo(most) < 0 ? timeout : most;
    }

    /** Formats the timeout as a number of seconds, for messages. */
    static String formatSeconds(Duration timeout) {
        return BigDecimal.valueOf(timeout.toMillis(), 3).stripTrailingZeros().toPlainString();
    }
}
