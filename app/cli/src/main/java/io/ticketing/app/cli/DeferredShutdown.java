package io.ticketing.app.cli;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Holds the end of the process back at Ctrl-C and SIGTERM until the work that is under way has ended.
 * Closed once it has, by whoever does it.
 */
final class DeferredShutdown implements AutoCloseable {
    private static final long GRACE_SECONDS = 10;

    private final CountDownLatch ended = new CountDownLatch(1);
    private final Thread hook;

    private DeferredShutdown(Runnable tell, long graceSeconds) {
        this.hook = new Thread(() -> end(tell, graceSeconds), "ticketing-end");
    }

    /**
     * For some seconds at most.
     *
     * @param tell tells the work to end, on a thread of its own
     */
    static DeferredShutdown telling(Runnable tell) {
        return hold(tell, GRACE_SECONDS);
    }

    /** Likewise, however long the work takes. */
    static DeferredShutdown withoutLimit(Runnable tell) {
        return hold(tell, Long.MAX_VALUE);
    }

    private static DeferredShutdown hold(Runnable tell, long graceSeconds) {
        DeferredShutdown held = new DeferredShutdown(tell, graceSeconds);
        Runtime.getRuntime().addShutdownHook(held.hook);
        return held;
    }

    private void end(Runnable tell, long graceSeconds) {
        tell.run();
        try {
            var _ = ended.await(graceSeconds, TimeUnit.SECONDS);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        ended.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ending) {
            // The process ends already, now without waiting.
        }
    }
}
