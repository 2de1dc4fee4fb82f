package io.ticketing.server.loop;

import io.ticketing.server.lock.LockState;
import java.util.concurrent.Executor;

/**
 * A lock table that can be watched: that of a server, or the one that a relay derives from its traffic. The table
 * belongs to one thread, on which {@link #execute} runs tasks. Other threads may call only {@link #execute} and
 * {@link #nowNanos}.
 */
public interface LockSource extends Executor {
    LockState state();

    ConnectionDirectory connections();

    /** Registers a listener for all later commands and their results. */
    void watch(LockWatcher watcher);

    /** Returns the current time on the table's monotonic clock. */
    long nowNanos();
}
