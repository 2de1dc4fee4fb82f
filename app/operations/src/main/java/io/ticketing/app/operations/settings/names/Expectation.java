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

    public static Expectation of(KeyUse use) {
        return new Expectation(Optional.of(use), Optional.empty());
    }

    public static Expectation ofHold(Duration longestHold) {
        return new Expectation(Optional.empty(), Optional.of(longestHold));
    }

    public boolean isEmpty() {
        return use.isEmpty() && longestHold.isEmpty();
    }

    /** Returns this expectation, completed with those values of the other one that it lacks. */
    Expectation or(Expectation other) {
        return isEmpty() ? other : new Expectation(use.or(other::use), longestHold.or(other::longestHold));
    }

    /** Returns this expectation without the values that the other one would overrule. */
    Expectation without(Expectation other) {
        return new Expectation(
                use.filter(_ -> other.use.isEmpty()), longestHold.filter(_ -> other.longestHold.isEmpty()));
    }

    /** Returns whether no other use than that of a mutex was declared. */
    public boolean mayBeMutex() {
        return use.orElse(KeyUse.MUTEX) == KeyUse.MUTEX;
    }

    /** Returns the longest normal hold in nanoseconds, or 0 if none was declared. */
    public long longestHoldNanos() {
        return longestHold.map(Duration::toNanos).orElse(0L);
    }
}
