package io.ticketing.lock;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A scheduler whose daemon threads end when they are idle. It is never shut down, because lease callbacks must still
 * run after {@link Locks} is closed.
 */
final class SystemScheduler implements Scheduler {
    private final ScheduledThreadPoolExecutor timers =
            new ScheduledThreadPoolExecutor(1, new DefaultThreadFactory("ticketing-lock-timer", true));
    /** Each running callback has its own thread, so that a slow callback cannot delay the report of a lost lock. */
    private final Executor callbacks =
            Executors.newCachedThreadPool(new DefaultThreadFactory("ticketing-lock-callback", true));

    SystemScheduler() {
        timers.setRemoveOnCancelPolicy(true);
        timers.setKeepAliveTime(1, TimeUnit.MINUTES);
        timers.allowCoreThreadTimeOut(true);
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long currentTimeMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public Future<?> after(long nanos, Runnable task) {
        return timers.schedule(task, nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void callBack(Runnable action) {
        callbacks.execute(action);
    }
}
