package io.ticketing.app.threshold;

import io.ticketing.app.state.Store;
import java.time.InstantSource;
import java.util.List;
import java.util.function.LongSupplier;

/** Holds thresholds against what a store learns, on a thread of its own, four times a second. */
public final class AlarmFeed implements Alarms, AutoCloseable {
    private static final long EVERY_MILLIS = 250;

    private final ThresholdMonitor monitor = new ThresholdMonitor(_ -> true);
    private final SleepDetector sleepDetector = new SleepDetector();
    private final LongSupplier nanoTime;
    private final InstantSource clock;
    private final Store.Subscription subscription;
    private final Thread thread;
    private volatile AlarmsSnapshot newest = AlarmsSnapshot.NONE;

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

    private void evaluate() {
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
    public void watch(List<Threshold> thresholds) {
        monitor.watch(thresholds, now());
    }

    @Override
    public void close() {
        subscription.close();
        thread.interrupt();
    }
}
