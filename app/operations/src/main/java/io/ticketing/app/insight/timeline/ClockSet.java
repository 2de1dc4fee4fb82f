package io.ticketing.app.insight.timeline;

/**
 * From one event to the next the server's wall clock went by another time than the console's monotonic one: somebody set it, or
 * the console's machine slept. Times from before are off by this much.
 *
 * @param atNanos local monotonic instant of the first event after it
 * @param byMillis how much more passed by the wall clock; below 0 where it was set back
 */
public record ClockSet(long atNanos, long byMillis) {}
