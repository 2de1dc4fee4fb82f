package io.ticketing.server.cluster.sim;

import io.ticketing.server.loop.LoopThread;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The simulated threads and clock of one process. The clock is hours apart from the others and has its own speed. It
 * keeps running while the process is paused, and overdue tasks run when the process resumes. A killed process runs
 * nothing more.
 */
final class SimThread implements LoopThread, LongSupplier {
    private static final double CLOCK_ERROR = 0.000_5;
    private static final long HOUR = 3_600 * SimScheduler.SECOND;

    private final SimScheduler scheduler;
    private final FifoDelivery tasks;
    private final double speed;
    private final long offsetNanos;
    private final long bornNanos;
    private final List<Runnable> held = new ArrayList<>();
    private boolean stopped;
    private boolean dead;

    /**
     * Creates the thread.
     *
     * @param races whether the clock runs far too fast
     */
    SimThread(SimScheduler scheduler, boolean races) {
        this.scheduler = scheduler;
        this.tasks = new FifoDelivery(scheduler);
        this.speed = races ? 2 : 1 + scheduler.spread(CLOCK_ERROR);
        this.offsetNanos = scheduler.between(0, 5 * HOUR);
        this.bornNanos = scheduler.now();
    }

    @Override
    public long getAsLong() {
        return offsetNanos + (long) ((scheduler.now() - bornNanos) * speed);
    }

    @Override
    public void execute(Runnable task) {
        long busy = scheduler.chance(0.01) ? 100 * SimScheduler.MILLI : 100 * SimScheduler.MICRO;
        tasks.in(scheduler.between(0, busy), () -> run(task));
    }

    @Override
    public Scheduled schedule(Runnable task, long delayNanos) {
        boolean[] cancelled = {false};
        long delay = (long) Math.ceil(delayNanos / speed) + scheduler.between(0, SimScheduler.MILLI);
        scheduler.in(
                delay,
                () -> run(() -> {
                    if (!cancelled[0]) {
                        task.run();
                    }
                }));
        return () -> cancelled[0] = true;
    }

    /** Runs the task after the delay, as if on another thread of the process. */
    void later(long delayNanos, Runnable task) {
        scheduler.in(delayNanos, () -> run(task));
    }

    private void run(Runnable task) {
        if (stopped) {
            held.add(task);
        } else if (!dead) {
            task.run();
        }
    }

    void stop() {
        stopped = true;
    }

    void goOn() {
        stopped = false;
        List<Runnable> missed = List.copyOf(held);
        held.clear();
        missed.forEach(this::run);
    }

    void kill() {
        dead = true;
        stopped = false;
        held.clear();
    }

    boolean isDead() {
        return dead;
    }

    boolean isRunning() {
        return !dead && !stopped;
    }
}
