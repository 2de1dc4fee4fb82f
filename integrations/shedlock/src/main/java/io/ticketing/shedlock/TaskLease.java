package io.ticketing.shedlock;

import io.ticketing.lock.HeldLock;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The lease under which a ShedLock task runs. The task gets it from {@link #current()}, and may pass it to any thread.
 *
 * <pre>{@code
 * TaskLease lease = TaskLease.current();
 * lease.onLeaseEnding(Duration.ofSeconds(5), Thread.currentThread()::interrupt);
 * reports.write(lease.fencingToken());
 * }</pre>
 *
 * <p>Callbacks run at most once, on threads of the library, and may block. None starts after the task has ended, even where {@code
 * lockAtLeastFor} keeps the lock for longer.
 */
public final class TaskLease {
    /**
     * The leases of the tasks on each thread, with the innermost task last. They are stored by thread and not by name,
     * because a task that outlives its lease must never get the token of its next run. The references are weak, because
     * a caller of the provider may drop a lock without unlocking it.
     */
    private static final ThreadLocal<Deque<WeakReference<TaskLease>>> OF_THREAD =
            ThreadLocal.withInitial(ArrayDeque::new);

    private final HeldLock held;
    private volatile boolean hasTaskEnded;
    private volatile boolean isLossFound;

    private TaskLease(HeldLock held) {
        this.held = held;
    }

    /**
     * Returns the lease of the task that is running on this thread. For nested tasks, it returns the innermost lease.
     *
     * @throws IllegalStateException if this thread runs no task under a lock of a {@link TicketingLockProvider}
     */
    public static TaskLease current() {
        WeakReference<TaskLease> innermost = running().peekLast();
        TaskLease lease = innermost == null ? null : innermost.get();
        if (lease == null) {
            throw new IllegalStateException("This thread runs no task under a lock of a TicketingLockProvider. Call"
                    + " TaskLease.current() on the task's own thread, and pass the result to other threads.");
        }
        return lease;
    }

    static TaskLease begin(HeldLock held) {
        TaskLease lease = new TaskLease(held);
        running().addLast(new WeakReference<>(lease));
        return lease;
    }

    /** Marks the task as ended. It may be called on a thread other than the task's. */
    void end() {
        hasTaskEnded = true;
        if (running().isEmpty()) {
            OF_THREAD.remove();
        }
    }

    void markLost() {
        isLossFound = true;
    }

    private static Deque<WeakReference<TaskLease>> running() {
        Deque<WeakReference<TaskLease>> leases = OF_THREAD.get();
        leases.removeIf(reference -> {
            TaskLease lease = reference.get();
            return lease == null || lease.hasTaskEnded;
        });
        return leases;
    }

    /**
     * Returns the {@linkplain HeldLock#fencingToken() fencing token} of this run. Send it with each read and write to
     * the protected store.
     */
    public long fencingToken() {
        return held.fencingToken();
    }

    /** Returns the {@linkplain HeldLock#remainingLease() remaining lease}, or zero once the task has ended. */
    public Duration remainingLease() {
        return hasTaskEnded ? Duration.ZERO : held.remainingLease();
    }

    /**
     * Returns whether the lock is known to have ended before the task did. ShedLock passes on only the task's own result
     * or exception, so ask this when {@code executeWithLock} has ended. Until then, a force release goes
     * unnoticed. It can stay unnoticed if {@code lockAtLeastFor} is within 1.25 seconds of {@code lockAtMostFor}, because
     * the provider then sends nothing at the end of the task.
     */
    public boolean isLost() {
        // The lock is asked first, because the task's end comes before its release.
        return (!held.isHeld() && !hasTaskEnded) || isLossFound;
    }

    /** Runs the action when {@code before} is left of the lease, or at once if less is left. */
    public TaskLease onLeaseEnding(Duration before, Runnable action) {
        held.onLeaseEnding(before, whileTaskRuns(action));
        return this;
    }

    /** Runs the action when the lease ends, or at once if it has ended. */
    public TaskLease onLost(Runnable action) {
        held.onLost(whileTaskRuns(action));
        return this;
    }

    /**
     * Gives this run {@linkplain HeldLock#warnIfHeldLongerThan a limit of its own} for the warning about a long hold.
     *
     * @throws IllegalArgumentException if the limit is negative
     */
    public TaskLease warnIfHeldLongerThan(Duration limit) {
        held.warnIfHeldLongerThan(limit);
        return this;
    }

    private Runnable whileTaskRuns(Runnable action) {
        return () -> {
            if (!hasTaskEnded) {
                action.run();
            }
        };
    }
}
