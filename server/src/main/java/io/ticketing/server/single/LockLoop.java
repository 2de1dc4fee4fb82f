package io.ticketing.server.single;

import io.ticketing.server.config.LockLimits;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.LockState;
import io.ticketing.server.lock.LockTable;
import io.ticketing.server.loop.DeadlineTimer;
import io.ticketing.server.loop.LockService;
import io.ticketing.server.loop.LoopThread;
import io.ticketing.server.loop.NotServed;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The one writer of a single server's lock table. It wakes the table at its next deadline with exactly one timer, and sweeps every
 * five seconds ({@code docs/matrix.md}, when expiry is processed).
 */
public final class LockLoop extends LockService {
    /** How often expired keys without waiters are cleared. Source: {@code docs/matrix.md}. */
    public static final long SWEEP_EVERY_NANOS = 5_000_000_000L;

    private final LockTable table;
    private final DeadlineTimer deadline;
    private long appliedAtNanos;
    private boolean stopped;
    private LoopThread.@Nullable Scheduled nextSweep;

    /**
     * A loop with an empty table. {@link #start} sets its timers.
     *
     * @param lastToken unsigned; the first grant gets the next one
     * @param nanoTime a clock that never goes back
     */
    public LockLoop(LockLimits limits, long lastToken, LoopThread thread, LongSupplier nanoTime) {
        super(thread, nanoTime);
        this.table = new LockTable(limits, lastToken, effect -> publish(effect, appliedAtNanos));
        this.deadline = new DeadlineTimer(this.thread, nanoTime, this::advance);
    }

    /** Starts the sweep. */
    public void start() {
        nextSweep = thread.schedule(this::sweep, SWEEP_EVERY_NANOS);
    }

    @Override
    public void stop() {
        if (stopped) {
            return;
        }
        stopped = true;
        table.forEachWaiting(this::decline);
        deadline.cancel();
        if (nextSweep != null) {
            nextSweep.cancel();
        }
    }

    @Override
    public LockState state() {
        return table;
    }

    @Override
    protected void applyNext(Command command) {
        if (stopped) {
            decline(command);
            return;
        }
        appliedAtNanos = nowNanos();
        watchers.onCommand(command, appliedAtNanos);
        table.apply(command, appliedAtNanos);
    }

    @Override
    protected NotServed whyNotServed() {
        return new NotServed.Stopping();
    }

    @Override
    public void flush() {
        replies.flush();
        if (!stopped) {
            deadline.armAt(table.nextDeadlineNanos());
        }
    }

    private void advance() {
        if (table.nextDeadlineNanos() <= nowNanos()) {
            apply(new Command.Advance());
        }
        flush();
    }

    private void sweep() {
        apply(new Command.Sweep());
        // Requests come in between; without that they would wait until a million keys are gone.
        nextSweep = thread.schedule(this::sweep, table.lapsedCount() > 0 ? 0 : SWEEP_EVERY_NANOS);
        flush();
    }
}
