package io.ticketing.app.operations.settings.names;

import java.time.Duration;
import java.util.Optional;

/**
 * What the table of names declares to be normal for some keys. Instances are immutable.
 *
 * @param use overrules the use that is inferred from the traffic
 * @param longestHold the longest hold that is normal
 */
public record Expectation(Optional<KeyUse> use, Optional<Duration> longestHold) {
    /** Nothing is declared. */
    public static final Expectation NONE = new Expectation(Optional.empty(), Optional.empty());
}
