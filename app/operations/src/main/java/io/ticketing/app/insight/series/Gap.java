package io.ticketing.app.insight.series;

/**
 * Events that were not seen, between two instants of the local monotonic clock.
 *
 * @param missed how many, 0 where another node took over and what the one before did last is not known, or no history was kept
 */
public record Gap(long fromNanos, long toNanos, long missed) {}
