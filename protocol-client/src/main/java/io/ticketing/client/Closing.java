package io.ticketing.client;

import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a closing client alive until its last work is done, or until the time is up. Use it only on the client's event
 * loop.
 */
final class Closing {
    /** The limit covers the longest {@link Withdrawal}, and a new connection for the releases after it. */
    static final Duration LIMIT = Duration.ofSeconds(5);

    private final Runnable finish;
    private final Future<?> timer;
    private int unfinished = 1;
    private boolean isOver;

    Closing(EventLoop loop, Runnable finish) {
        this.finish = finish;
        this.timer = loop.schedule(this::end, LIMIT.toNanos(), TimeUnit.NANOSECONDS);
        // The tasks that are already queued count as work, because one may release a grant that has just arrived.
        loop.execute(this::countDown);
    }

    void waitFor(CompletableFuture<?> work) {
        unfinished++;
        var unused = work.whenComplete((result, failure) -> countDown());
    }

    private void countDown() {
        if (--unfinished == 0) {
            end();
        }
    }

    private void end() {
        if (!isOver) {
            isOver = true;
            timer.cancel(false);
            finish.run();
        }
    }
}
