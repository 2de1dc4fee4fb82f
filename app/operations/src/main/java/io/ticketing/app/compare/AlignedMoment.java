package io.ticketing.app.compare;

import java.util.List;

/**
 * Two recordings at the same distance from their beginnings. Immutable.
 *
 * @param firstNanos that instant, by the clock of the first
 * @param secondNanos by the clock of the second
 * @param keys every key that was there in either, by name
 */
public record AlignedMoment(long firstNanos, long secondNanos, List<KeyPair> keys) {}
