package io.ticketing.server.loop;

import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The one timer of the loop. It is set forward at once, and moved back only when it fires: deadlines mostly rise, and to
 * follow each of them would cost every batch a cancelled timer.
 */
public final class DeadlineTimer {
    private final LoopThread thread;
    private final LongSupplier nanoTime;
    private final Runnable fired;
    private LoopThread.@Nullable Scheduled armed;
    private long armedAtNanos;

    /** Not armed. {@code fired} runs on the loop. */
    public DeadlineTimer(LoopThread thread, LongSupplier nanoTime, Runnable fired) {
        this.thread = thread;
        this.nanoTime = nanoTime;
        this.fired = fired;
    }

    /** Fires at this instant or earlier, and never twice for it; {@link Long#MAX_VALUE} is never. */
    public void armAt(long deadlineNanos) {
        if (deadlineNanos == Long.MAX_VALUE || (armed != null && armedAtNanos <= deadlineNanos)) {
            return;
        }
        cancel();
        armedAtNanos = deadlineNanos;
        armed = thread.schedule(this::fire, Math.max(0, deadlineNanos - nanoTime.getAsLong()));
    }

    private void fire() {
        armed = null;
        fired.run();
    }

    /** Will not fire unless armed again. */
    public void cancel() {
        if (armed != null) {
            armed.cancel();
            armed = null;
        }
    }
}
