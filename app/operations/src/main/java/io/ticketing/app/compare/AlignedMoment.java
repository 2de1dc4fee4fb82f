package io.ticketing.app.compare;

import io.ticketing.app.export.Instants;
import java.util.List;

/**
 * Two recordings at the same distance from their beginnings. Immutable.
 *
 * @param first that instant, by the clocks of the first
 * @param second by the clocks of the second
 * @param keys every key that was there in either, by name
 */
public record AlignedMoment(Instants first, Instants second, List<KeyPair> keys) {}
