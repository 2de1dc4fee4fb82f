package io.ticketing.app.operations.analysis.statistics.timeline;

/**
 * A jump of the server's wall clock relative to the console's monotonic clock between two events. Either the server's
 * clock was set, or the console's machine slept. Times from before the jump are off by its size.
 *
 * @param atNanos the time of the first event after the jump, from the local monotonic clock
 * @param byMillis how much further the wall clock advanced; negative if it was set back
 */
public record WallClockJump(long atNanos, long byMillis) {}
