package io.ticketing.app.world;

/**
 * A read or a write that has reached its resource. Tokens are unsigned.
 *
 * @param highestToken the highest token that the resource has seen, including this one
 */
public record Access(long token, long highestToken, boolean isAccepted) {}
