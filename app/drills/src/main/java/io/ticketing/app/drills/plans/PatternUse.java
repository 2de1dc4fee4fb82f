package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How an application has used the keys of one pattern. Instants are values of {@link System#nanoTime}.
 *
 * @param clients the ids of the clients that have asked for the keys
 * @param lastAskedNanos when the last acquire was sent
 * @param longestIdle the longest time between two acquires in which no key was held or waited for
 * @param lease the lease of the last grant; zero without any
 * @param work the usual time from a grant to its release; empty if the keys are left to expire
 */
public record PatternUse(
        KeyPattern pattern,
        Set<Integer> clients,
        int acquires,
        long lastAskedNanos,
        Duration longestIdle,
        Duration lease,
        Optional<Duration> work,
        Rhythm rhythm) {

    /** Whether the application can be expected to ask for the keys again, and if not, why. */
    public enum Rhythm {
        REGULAR,
        /** They were asked for too seldom to tell. */
        RARE,
        /** They were no longer asked for when the first fault began, like those of a migration. */
        ONLY_AT_THE_START,
        /** They were asked for only by clients that a fault had just reached, like those of an error path. */
        ONLY_AFTER_FAULTS,
        /** Their client went on to keys that it had never asked for, like those of the next phase or tenant. */
        REPLACED
    }

    public boolean isRegular() {
        return rhythm == Rhythm.REGULAR;
    }

    boolean includes(List<Key> keys) {
        return keys.stream().anyMatch(pattern::matches);
    }

    /** Returns whether a client has asked for one of the keys since this instant, has released one since, or still waits for one. */
    boolean isInUseSince(long nanos, ClientActivity activity) {
        return lastAskedNanos - nanos >= 0
                || activity.clients().stream()
                        .anyMatch(client -> client.waits().stream()
                                        .anyMatch(wait -> (wait.startNanos() - nanos >= 0
                                                        || wait.endNanos().isEmpty())
                                                && includes(wait.keys()))
                                || client.holds().stream()
                                        .anyMatch(hold -> hold.releasedNanos().orElse(Long.MIN_VALUE) >= nanos
                                                && includes(hold.keys())));
    }
}
