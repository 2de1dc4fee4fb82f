package io.ticketing.app.operations.analysis.alarms;

/**
 * A point in time on both clocks. Compute durations from the monotonic clock only, because the wall clock can be set.
 *
 * @param nanos the time from the local monotonic clock
 * @param wallMillis this machine's wall time in milliseconds since 1970; only for display
 */
public record ClockReading(long nanos, long wallMillis) {}
