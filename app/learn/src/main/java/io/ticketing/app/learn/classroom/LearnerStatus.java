package io.ticketing.app.learn.classroom;

import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * What a learner's own client knows, which may differ from what the server knows.
 *
 * @param fencingToken the token that was granted or offered for release, or 0 if there is none
 * @param sinceNanos when the client learned it, by the monotonic clock
 */
record LearnerStatus(Phase phase, long fencingToken, long sinceNanos) {
    /** The buttons of the page. */
    enum Action {
        ACQUIRE,
        RELEASE,
        LEAVE;

        String path() {
            return "/" + name().toLowerCase(Locale.ROOT);
        }
    }

    enum Phase {
        IDLE,
        WAITING,
        HOLDING,
        EXPIRED,
        FORCE_RELEASED,
        RELEASING,
        RELEASED,
        NOT_CURRENT,
        TIMED_OUT,
        BUSY,
        FAILED;

        /** A learner may still release after losing the key, to see what the server says to an old token. */
        Set<Action> actions() {
            return switch (this) {
                case IDLE, RELEASED, NOT_CURRENT, TIMED_OUT, BUSY, FAILED -> Set.of(Action.ACQUIRE);
                case WAITING -> Set.of(Action.LEAVE);
                case HOLDING -> Set.of(Action.RELEASE);
                case EXPIRED, FORCE_RELEASED -> Set.of(Action.ACQUIRE, Action.RELEASE);
                case RELEASING -> Set.of();
            };
        }
    }

    /** Returns the status at a later instant, by which the lease may have ended. */
    LearnerStatus at(long nowNanos) {
        boolean hasExpired =
                phase == Phase.HOLDING && nowNanos - sinceNanos >= TimeUnit.SECONDS.toNanos(ClassRoster.LEASE_SECONDS);
        return hasExpired ? new LearnerStatus(Phase.EXPIRED, fencingToken, sinceNanos) : this;
    }
}
