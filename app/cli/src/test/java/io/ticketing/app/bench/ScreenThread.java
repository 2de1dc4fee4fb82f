package io.ticketing.app.bench;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import javafx.animation.AnimationTimer;

/**
 * What the JavaFX thread does between two frames. Its processor time counts: on a machine that does other work, too, the time
 * that passes says more of that than of the console.
 */
final class ScreenThread extends AnimationTimer {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private long frames;
    private long firstNanos;
    private long lastNanos;
    private long firstCpuNanos;
    private long lastCpuNanos;
    private long longestCpuNanos;
    private long longestNanos;

    /**
     * What was measured.
     *
     * @param busyPercent of one processor
     * @param framesPerSecond that were drawn; 60 unless something keeps the thread from it
     * @param frameCpuMillis processor time for a frame and what came before it, on average
     * @param longestCpuMillis the most processor time between two frames: no pause that the console makes is longer
     * @param longestMillis the longest time between two frames, with all that other programs did meanwhile
     */
    record Measured(
            double busyPercent,
            double framesPerSecond,
            double frameCpuMillis,
            double longestCpuMillis,
            double longestMillis) {}

    /** The processor time of the JavaFX thread. From any thread. */
    static long cpuNanos() {
        return Arrays.stream(THREADS.getAllThreadIds())
                .filter(id -> Optional.ofNullable(THREADS.getThreadInfo(id))
                        .filter(info -> Objects.equals(info.getThreadName(), "JavaFX Application Thread"))
                        .isPresent())
                .map(THREADS::getThreadCpuTime)
                .findFirst()
                .orElseThrow();
    }

    /** Begins anew. On the JavaFX thread. */
    void reset() {
        frames = 0;
        longestCpuNanos = 0;
        longestNanos = 0;
        firstNanos = System.nanoTime();
        lastNanos = firstNanos;
        firstCpuNanos = THREADS.getCurrentThreadCpuTime();
        lastCpuNanos = firstCpuNanos;
    }

    @Override
    public void handle(long pulseNanos) {
        long now = System.nanoTime();
        long cpu = THREADS.getCurrentThreadCpuTime();
        frames++;
        longestNanos = Math.max(longestNanos, now - lastNanos);
        longestCpuNanos = Math.max(longestCpuNanos, cpu - lastCpuNanos);
        lastNanos = now;
        lastCpuNanos = cpu;
    }

    /** Since the last {@link #reset}. On the JavaFX thread. */
    Measured measured() {
        double nanos = System.nanoTime() - firstNanos;
        double cpuNanos = THREADS.getCurrentThreadCpuTime() - firstCpuNanos;
        return new Measured(
                100 * cpuNanos / nanos,
                frames * 1e9 / nanos,
                cpuNanos / 1e6 / Math.max(1, frames),
                longestCpuNanos / 1e6,
                longestNanos / 1e6);
    }
}
