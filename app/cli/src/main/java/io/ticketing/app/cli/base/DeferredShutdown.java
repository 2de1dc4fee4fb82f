package io.ticketing.app.cli.base;

import io.ticketing.app.operations.platform.log.ProcessOutput;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Delays the exit of the process at Ctrl-C or SIGTERM until the current work is done. The code that does the work
 * closes this object when it has finished.
 */
public final class DeferredShutdown implements AutoCloseable {
    private static final long GRACE_SECONDS = 10;

    private final CountDownLatch ended = new CountDownLatch(1);
    private final Thread hook;

    private DeferredShutdown(Runnable tell, long graceSeconds) {
        this.hook = new Thread(() -> end(tell, graceSeconds), "ticketing-end");
    }

    /**
     * Delays the exit for at most 10 seconds.
     *
     * @param tell asks the work to stop; it runs on the thread of the shutdown hook
     */
    public static DeferredShutdown withGracePeriod(Runnable tell) {
        return hold(tell, GRACE_SECONDS);
    }

    /** Delays the exit for as long as the work takes. Otherwise it is the same as {@link #withGracePeriod}. */
    public static DeferredShutdown withoutLimit(Runnable tell) {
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
        ProcessOutput.finish();
    }

    @Override
    public void close() {
        ended.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ending) {
            // Shutdown has already begun, and the hook no longer waits.
        }
    }
}
