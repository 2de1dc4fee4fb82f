package io.ticketing.lock;

import java.util.concurrent.Future;

/** The clocks and the threads that {@link Locks} uses, which tests can replace. */
interface Scheduler {
    /** Returns the time of a monotonic clock. */
    long nanoTime();

    /** Returns the time of the wall clock, which can jump. */
    long currentTimeMillis();

    /** Runs a short task of the library after this delay, unless it is cancelled. */
    Future<?> after(long nanos, Runnable task);

    /** Runs application code. That code may block, so it runs on neither the I/O thread nor the timer thread. */
    void callBack(Runnable action);
}
