package io.ticketing.server.single;

import io.ticketing.server.config.LockLimits;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.LockState;
import io.ticketing.server.lock.LockTable;
import io.ticketing.server.loop.AbstractLockLoop;
import io.ticketing.server.loop.DeadlineTimer;
import io.ticketing.server.loop.LoopThread;
import io.ticketing.server.loop.NotServed;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The single-threaded loop that handles lock requests on an in-memory single server, and the only writer of its lock
 * table. One timer fires when the next lease or wait ends, and expired keys are deleted every five seconds. See "when
 * expiry is processed" in {@code docs/matrix.md}.
 */
public final class InMemoryLockLoop extends AbstractLockLoop {
    /** How often expired keys without waiters are deleted. See {@code docs/matrix.md}. */
    public static final long SWEEP_EVERY_NANOS = 5_000_000_000L;

    private final LockTable table;
    private final DeadlineTimer deadline;
    private long appliedAtNanos;
    private boolean stopped;
    private LoopThread.@Nullable Scheduled nextSweep;

    /**
     * Creates a loop with an empty lock table. Call {@link #start} to schedule the periodic deletion of expired keys.
     *
     * @param lastToken the unsigned fencing token just below the first grant's
     * @param nanoTime a monotonic clock
     */
    public InMemoryLockLoop(LockLimits limits, long lastToken, LoopThread thread, LongSupplier nanoTime) {
        super(thread, nanoTime);
        this.table = new LockTable(limits, lastToken, effect -> publish(effect, appliedAtNanos));
        this.deadline = new DeadlineTimer(this.thread, nanoTime, this::advance);
    }

    /** Schedules the periodic deletion of expired keys. */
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
    protected NotServed notServedReason() {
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
        // If expired keys remain, continue to delete them in a new task, so that requests do not wait until a million
        // keys are deleted.
        nextSweep = thread.schedule(this::sweep, table.lapsedCount() > 0 ? 0 : SWEEP_EVERY_NANOS);
        flush();
    }
}
