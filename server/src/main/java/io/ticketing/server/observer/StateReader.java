package io.ticketing.server.observer;

import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.NodeFigures;
import java.util.function.Consumer;

/** Fetches changed keys and statistics from the lock loop. It is called on the observers' loop, and answers there. */
interface StateReader {
    /** Everything that was read at one instant on the lock loop. The clock in {@code figures} contains that instant. */
    record Reading(RowBatch batch, NodeFigures.Builder figures, long newestEvent) {}

    /**
     * Takes the next batch from a feed.
     *
     * @param arrived runs before {@code answer}, even if the heap has no room for the answer
     */
    void read(StateFeed feed, Runnable arrived, Consumer<Reading> answer);

    /** Returns the server's monotonic clock and wall clock. */
    Clock clock();
}
