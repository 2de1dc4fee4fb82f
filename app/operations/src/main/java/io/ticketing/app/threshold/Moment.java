package io.ticketing.app.threshold;

/**
 * When something was. How long it took follows from the monotonic clock alone: a wall clock can be set.
 *
 * @param nanos local monotonic instant
 * @param wallMillis by this machine's wall clock, since 1970; only to be shown
 */
public record Moment(long nanos, long wallMillis) {}
