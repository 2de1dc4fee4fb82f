package io.ticketing.app.operations.analysis.series;

/**
 * A period whose events were not seen. Times are from the local monotonic clock.
 *
 * @param missed the number of missed events; 0 if the number is unknown because another node took over or no history
 *     was kept
 */
public record Gap(long fromNanos, long toNanos, long missed) {}
