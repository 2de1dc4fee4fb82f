package io.ticketing.app.operations.recording.replay;

import io.ticketing.problem.Problem;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The position and state of a replay. This record is immutable.
 *
 * @param shownNanos the instant that is shown, by the recording's clock
 * @param isPlaying whether playback is on
 * @param isReading whether the replay is still reading its way to another instant
 * @param partlySinceNanos while earlier data is being read, the instant from which statistics, alarms and timelines are
 *     complete; empty once they cover an hour or reach the start of the recording
 * @param problem why the file can no longer be read, or empty; the last state stays visible
 */
public record ReplayStatus(
        long shownNanos,
        boolean isPlaying,
        boolean isReading,
        OptionalLong partlySinceNanos,
        Optional<Problem> problem) {}
