package io.ticketing.app.drills.plans;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What a plan keeps of a test by hand, beside its faults.
 *
 * @param requests in the order of their times
 * @param until the time at which the outcomes are compared; without it, they are compared after the last step
 * @param leaderChanges how often the leader changed in the saved test
 * @param longestOutage the longest outage of the saved test, if it had one
 */
public record SavedTest(
        List<PlannedRequest> requests,
        Optional<Duration> until,
        OptionalInt leaderChanges,
        Optional<Duration> longestOutage) {
    public static final SavedTest NONE =
            new SavedTest(List.of(), Optional.empty(), OptionalInt.empty(), Optional.empty());
}
