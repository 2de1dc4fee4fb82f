package io.ticketing.benchmarks.console;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import javafx.animation.AnimationTimer;

/**
 * Measures the work of the JavaFX thread between frames. Processor time is the main metric, because on a shared machine
 * the elapsed time depends more on other programs than on the console.
 */
final class FxThreadMeter extends AnimationTimer {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private long frames;
    private long firstNanos;
    private long lastNanos;
    private long firstCpuNanos;
    private long lastCpuNanos;
    private long longestCpuNanos;
    private long longestNanos;

    /**
     * The results of one measurement.
     *
     * @param busyPercent the thread's processor time as a percentage of one core
     * @param framesPerSecond the frame rate, which is 60 unless the thread is delayed
     * @param frameCpuMillis the average processor time from one frame to the next
     * @param longestCpuMillis the most processor time between two frames
     * @param longestMillis the longest elapsed time between two frames, including garbage collection and other programs
     */
    record Statistics(
            double busyPercent,
            double framesPerSecond,
            double frameCpuMillis,
            double longestCpuMillis,
            double longestMillis) {}

    /** Starts a new measurement. Call it only on the JavaFX thread. */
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

    /** Returns the results since the last {@link #reset}. Call it only on the JavaFX thread. */
    Statistics statistics() {
        double nanos = System.nanoTime() - firstNanos;
        double cpuNanos = THREADS.getCurrentThreadCpuTime() - firstCpuNanos;
        return new Statistics(
                100 * cpuNanos / nanos,
                frames * 1e9 / nanos,
                cpuNanos / 1e6 / Math.max(1, frames),
                longestCpuNanos / 1e6,
                longestNanos / 1e6);
    }
}
