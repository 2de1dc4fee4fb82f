package io.ticketing.server.loop;

import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A timer for the loop's next deadline. An earlier deadline reschedules it immediately, but a later deadline is ignored
 * until the timer has fired. Deadlines mostly move later, and following each one would cancel a timer in every batch.
 */
public final class DeadlineTimer {
    private final LoopThread thread;
    private final LongSupplier nanoTime;
    private final Runnable fired;
    private LoopThread.@Nullable Scheduled armed;
    private long armedAtNanos;

    /** Creates a timer that is not armed. {@code fired} runs on the loop thread. */
    public DeadlineTimer(LoopThread thread, LongSupplier nanoTime, Runnable fired) {
        this.thread = thread;
        this.nanoTime = nanoTime;
        this.fired = fired;
    }

    /** Makes the timer fire once, at this deadline or earlier. {@link Long#MAX_VALUE} means never. */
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

    public void cancel() {
        if (armed != null) {
            armed.cancel();
            armed = null;
        }
    }
}
