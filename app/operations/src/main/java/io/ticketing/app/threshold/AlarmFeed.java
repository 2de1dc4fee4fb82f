package io.ticketing.app.threshold;

import io.ticketing.app.state.Store;
import java.time.InstantSource;
import java.util.List;
import java.util.function.LongSupplier;

/** Holds thresholds against what a store learns, on a thread of its own, four times a second. */
public final class AlarmFeed implements Alarms, AutoCloseable {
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
     * Begins to follow this store; watches nothing yet.
     *
     * @param nanoTime the clock of all its instants
     * @param clock what alarms are dated by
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
        Moment now = now();
        if (sleepDetector.isAwake(now.nanos())) {
            monitor.evaluate(now);
            newest = monitor.snapshot();
        }
    }

    private Moment now() {
        return new Moment(nanoTime.getAsLong(), clock.millis());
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

    /** Those that are watched. */
    public List<Threshold> thresholds() {
        return thresholds;
    }

    /** Goes on with a monitor that has seen every step so far, and a longer past. On the store's thread. */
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
