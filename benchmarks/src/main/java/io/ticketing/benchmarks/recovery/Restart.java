package io.ticketing.benchmarks.recovery;

/**
 * The times from the start of a node's launcher to each step of its return.
 *
 * @param portSeconds until its Raft port accepted connections
 * @param followsSeconds until it could vote, and followed a leader or led
 * @param caughtUpSeconds until it had applied everything that any node had committed when it began to follow
 * @param isCutShort whether it was killed before it had caught up; the steps that it missed have the time of the kill
 */
record Restart(double portSeconds, double followsSeconds, double caughtUpSeconds, boolean isCutShort) {}
