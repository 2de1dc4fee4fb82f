package io.ticketing.app.replay;

import io.ticketing.problem.Problem;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Where a replay is. Immutable.
 *
 * @param shownNanos the instant that is seen, by the clock of the recording
 * @param isPlaying whether it goes on by itself
 * @param isReading whether another instant is wanted, and what led there is being read
 * @param partlySinceNanos while more of what was before is being read: since when all that happened is in figures, alarms and
 *     time lines; empty once that goes back an hour, or to the beginning
 * @param problem why the file cannot be read any more, or empty; what was seen before stays
 */
public record ReplayStatus(
        long shownNanos,
        boolean isPlaying,
        boolean isReading,
        OptionalLong partlySinceNanos,
        Optional<Problem> problem) {}
