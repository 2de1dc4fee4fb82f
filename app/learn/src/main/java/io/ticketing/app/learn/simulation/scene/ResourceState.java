package io.ticketing.app.learn.simulation.scene;

import java.util.OptionalLong;

/**
 * The storage that a lock protects.
 *
 * @param fencing whether it checks fencing tokens
 * @param highestToken the highest token that it has seen, unsigned; 0 for none
 * @param value the stored value; empty if the scenario gives it none
 * @param correctValue the first value plus all accepted changes; it differs from the value after a lost update
 * @param overwritten whether the latest accepted write had an old token; false if there is a value, which shows the damage
 */
public record ResourceState(
        String name,
        boolean fencing,
        long highestToken,
        OptionalLong value,
        OptionalLong correctValue,
        boolean overwritten) {}
