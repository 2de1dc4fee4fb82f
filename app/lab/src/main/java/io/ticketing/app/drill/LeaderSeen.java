package io.ticketing.app.drill;

/** A node said for the first time that it leads. */
public record LeaderSeen(int slot, long term, long atNanos) {}
