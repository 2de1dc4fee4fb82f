package io.ticketing.app.operations.analysis.findings;

import io.ticketing.protocol.Key;
import java.util.List;

/**
 * An earlier time at which the trouble of a {@link Finding} was present. Times are from the local monotonic clock.
 * Instances are immutable.
 *
 * @param subject the key, key pattern or node that was affected then, as in {@link Finding#subject}
 * @param keys the keys that were affected then, most important first; at most {@value #MAX_KEYS}
 */
public record Occurrence(long sinceNanos, long untilNanos, String subject, List<Key> keys) {
    /** The highest number of keys that an occurrence lists. */
    public static final int MAX_KEYS = 10;
}
