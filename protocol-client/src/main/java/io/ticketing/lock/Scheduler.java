package io.ticketing.lock;

import java.util.concurrent.Future;

/** The clock and the threads of {@link Locks}, passed in so that tests can be their own. */
interface Scheduler {
    /** Monotonic. */
    long nanoTime();

    /** The time of day, which can jump. */
    long currentTimeMillis();

    /** Runs a short task of the library after this time, unless it is cancelled. */
    Future<?> after(long nanos, Runnable task);

    /** Runs code of the library's user, which may block, and so must hold up neither the connection nor the timers. */
    void callBack(Runnable action);
}
