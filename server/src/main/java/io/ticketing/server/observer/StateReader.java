package io.ticketing.server.observer;

import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.NodeFigures;
import java.util.function.Consumer;

/**
 * Fetches changed keys and statistics from the lock table's thread. It is called on the observer port's thread, and
 * runs its callbacks there.
 */
interface StateReader {
    /**
     * The changed keys, the statistics and the newest event's sequence number, all read at the same instant. The clock
     * in {@code figures} contains that instant.
     */
    record Reading(KeyChangeBatch batch, NodeFigures.Builder figures, long newestEvent) {}

    /**
     * Asynchronously reads the next batch of changed keys from {@code feed}, and passes it to {@code answer}.
     *
     * @param arrived runs before {@code answer}, even if the heap has no room for the answer
     */
    void read(StateFeed feed, Runnable arrived, Consumer<Reading> answer);

    /** Returns the server's monotonic clock and wall clock. */
    Clock clock();
}
