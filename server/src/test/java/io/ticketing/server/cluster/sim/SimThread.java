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
    private static final long HOUR = 3_600 * Agenda.SECOND;

    private final Agenda agenda;
    private final Ordered tasks;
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
    SimThread(Agenda agenda, boolean races) {
        this.agenda = agenda;
        this.tasks = new Ordered(agenda);
        this.speed = races ? 2 : 1 + agenda.spread(CLOCK_ERROR);
        this.offsetNanos = agenda.between(0, 5 * HOUR);
        this.bornNanos = agenda.now();
    }

    @Override
    public long getAsLong() {
        return offsetNanos + (long) ((agenda.now() - bornNanos) * speed);
    }

    @Override
    public void execute(Runnable task) {
        long busy = agenda.chance(0.01) ? 100 * Agenda.MILLI : 100 * Agenda.MICRO;
        tasks.in(agenda.between(0, busy), () -> run(task));
    }

    @Override
    public Scheduled schedule(Runnable task, long delayNanos) {
        boolean[] cancelled = {false};
        long delay = (long) Math.ceil(delayNanos / speed) + agenda.between(0, Agenda.MILLI);
        agenda.in(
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
        agenda.in(delayNanos, () -> run(task));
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
