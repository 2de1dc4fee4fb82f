package io.ticketing.server.raft;

import java.util.Optional;

/**
 * How a node's disk does.
 *
 * @param flushNanos of the last flush, or of the one under way if that has taken longer already
 * @param isSlow whether flushes have been slow for some seconds
 * @param failure what the system said, if the last flush failed
 */
public record DiskState(long flushNanos, boolean isSlow, long freeBytes, Optional<String> failure) {}
