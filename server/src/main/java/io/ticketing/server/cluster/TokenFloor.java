package io.ticketing.server.cluster;

import io.ticketing.server.loop.Clocks;

/**
 * What a new leader's fencing tokens lie above, besides all that its log knows of. A log that was restored from a backup, or lost,
 * does not know the tokens that were handed out since. A single server without a log knows none of those before its start.
 */
@FunctionalInterface
public interface TokenFloor {
    /** Tokens go on where the log ends. */
    TokenFloor NONE = highestInLog -> highestInLog;

    /** The token before the leader's first; no lower than the one given. Both are unsigned. */
    long above(long highestInLog);

    /** The floor that the setting {@code --consecutive-tokens} asks for. */
    static TokenFloor of(boolean consecutiveTokens, Clocks clocks) {
        return consecutiveTokens ? NONE : byTimeOfDay(clocks);
    }

    /**
     * The microseconds since 2026 began. No cluster grants a million times a second, so they are ahead of every earlier token, and
     * for centuries they stay below 2^53, which every JSON reader takes exactly. A clock that is behind costs this protection and
     * nothing else.
     */
    static TokenFloor byTimeOfDay(Clocks clocks) {
        return highestInLog -> {
            long micros = 1_000 * clocks.since2026().toMillis();
            return Long.compareUnsigned(micros, highestInLog) > 0 ? micros : highestInLog;
        };
    }
}
