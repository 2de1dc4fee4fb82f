package io.ticketing.server.cluster;

import io.ticketing.server.loop.Clocks;

/**
 * Gives a lower bound for a new leader's fencing tokens. The highest token in the log is not enough: a log that was
 * lost or restored from a backup lacks the latest tokens, and a single server without a log knows no tokens from before
 * its start.
 */
@FunctionalInterface
public interface TokenFloor {
    /** Adds no bound, so tokens continue from the highest token in the log. */
    TokenFloor NONE = highestInLog -> highestInLog;

    /**
     * Returns the value just below the leader's first token. It is at least {@code highestInLog}; both are unsigned.
     */
    long above(long highestInLog);

    /**
     * Returns the lower bound for fencing tokens that the setting {@code --consecutive-tokens} selects: none if it is
     * on, or else one from the time of day.
     */
    static TokenFloor of(boolean consecutiveTokens, Clocks clocks) {
        return consecutiveTokens ? NONE : byTimeOfDay(clocks);
    }

    /**
     * Returns a lower bound for fencing tokens that is at least the number of microseconds since the start of 2026. No
     * cluster makes a million grants a second, so this number is above every earlier token. For centuries it also stays
     * below 2^53, which every JSON parser reads exactly. If the clock is behind, this protection is lost but nothing
     * else breaks.
     */
    static TokenFloor byTimeOfDay(Clocks clocks) {
        return highestInLog -> {
            long micros = 1_000 * clocks.since2026().toMillis();
            return Long.compareUnsigned(micros, highestInLog) > 0 ? micros : highestInLog;
        };
    }
}
