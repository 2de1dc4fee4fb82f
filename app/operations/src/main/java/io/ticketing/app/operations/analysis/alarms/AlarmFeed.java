package io.ticketing.app.operations.analysis.alarms;

import io.ticketing.app.operations.state.Store;
import java.time.InstantSource;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Checks the console's state and the server's events against the alarm thresholds four times a second, on a separate
 * thread.
 */
public final class AlarmFeed implements AlarmSource, AutoCloseable {
    private static final long EVERY_MILLIS = 250;

    private volatile ThresholdMonitor monitor = new ThresholdMonitor(_ -> true);
    private final SleepDetector sleepDetector = new SleepDetector();
    private final LongSupplier nanoTime;
    private final InstantSource clock;
    private final Store.Subscription subscription;
    private final Thread thread;
    private volatile AlarmsSnapshot newest = AlarmsSnapshot.NONE;
    private volatile List<Threshold> thresholds = List.of();

    /**
     * Subscribes to the console's state and starts the thread. No thresholds are watched yet.
     *
     * @param nanoTime the monotonic clock that all times are taken from
     * @param clock the wall clock for the timestamps of alarms
     */
    public AlarmFeed(Store store, LongSupplier nanoTime, InstantSource clock) {
        this.nanoTime = nanoTime;
        this.clock = clock;
        this.subscription = store.listen((state, changes) -> monitor.accept(state, changes, nanoTime.getAsLong()));
        this.thread = Thread.ofPlatform().name("console-alarms").daemon().start(this::run);
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(EVERY_MILLIS);
                evaluate();
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void evaluate() {
        ClockReading now = now();
        if (sleepDetector.isAwake(now.nanos())) {
            monitor.evaluate(now);
            newest = monitor.snapshot();
        }
    }

    private ClockReading now() {
        return new ClockReading(nanoTime.getAsLong(), clock.millis());
    }

    @Override
    public AlarmsSnapshot newest() {
        return newest;
    }

    @Override
    public synchronized void watch(List<Threshold> next) {
        thresholds = List.copyOf(next);
        monitor.watch(next, now());
    }

    /** Returns the thresholds that are being watched. */
    public List<Threshold> thresholds() {
        return thresholds;
    }

    /**
     * Replaces the monitor with one that has seen all live updates so far and also the server's older history. Call
     * this method on the thread that updates the console's state.
     */
    public synchronized void continueWith(ThresholdMonitor next) {
        next.watch(thresholds, now());
        next.numberAfter(monitor.lastNumber());
        monitor = next;
    }

    @Override
    public void close() {
        subscription.close();
        thread.interrupt();
    }
}
