package io.ticketing.app.drill;

/** The first report of a node that it is the leader in this term. */
public record LeaderSighting(int slot, long term, long atNanos) {}
