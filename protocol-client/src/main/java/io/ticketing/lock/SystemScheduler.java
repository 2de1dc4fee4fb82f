package io.ticketing.lock;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Daemon threads that end when idle. It is never shut down, since leases still end after their {@link Locks} are closed. */
final class SystemScheduler implements Scheduler {
    private final ScheduledThreadPoolExecutor timers =
            new ScheduledThreadPoolExecutor(1, new DefaultThreadFactory("ticketing-lock-timer", true));
    /** A thread for each callback that is running: in a queue the news of a loss could wait behind somebody's work. */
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
