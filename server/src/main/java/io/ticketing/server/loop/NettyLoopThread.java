package io.ticketing.server.loop;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** A Netty event loop as the loop's thread: the one that also reads and writes the client connections. */
public record NettyLoopThread(EventLoop eventLoop) implements LoopThread {

    @Override
    public void execute(Runnable task) {
        eventLoop.execute(task);
    }

    @Override
    public Scheduled schedule(Runnable task, long delayNanos) {
        ScheduledFuture<?> future = eventLoop.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
        return () -> future.cancel(false);
    }
}
