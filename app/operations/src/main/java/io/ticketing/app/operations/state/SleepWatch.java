package io.ticketing.app.operations.state;

import io.ticketing.app.operations.platform.Bugs;
import io.ticketing.clock.LeaseClock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Tells a store when this machine has slept. The store's clock stands still meanwhile on Linux and macOS. It stays the
 * monotonic clock all the same, because the library dates what it observes by that one, and because a wall clock that is
 * only set must not disturb the statistics.
 */
public final class SleepWatch implements AutoCloseable {
    private static final Duration CHECK_EVERY = Duration.ofSeconds(1);

    private final Consumer<Action> store;
    private final LeaseClock clock;
    private final Thread thread = Thread.ofVirtual().name("console-sleep").unstarted(this::run);
    private long reportedNanos;

    SleepWatch(Consumer<Action> store, LongSupplier nanoTime, InstantSource wall) {
        this.store = store;
        this.clock = new LeaseClock(nanoTime, wall::millis);
    }

    /** Starts to watch. {@code nanoTime} is the store's clock. */
    public static SleepWatch start(Store store, LongSupplier nanoTime, InstantSource wall) {
        SleepWatch watch = new SleepWatch(store::dispatch, nanoTime, wall);
        watch.thread.start();
        return watch;
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(CHECK_EVERY);
                Bugs.surviving("the watch for sleep", this::check).run();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    void check() {
        long suspendedNanos = clock.suspendedNanos();
        if (suspendedNanos != reportedNanos) {
            store.accept(new Action.Slept(suspendedNanos - reportedNanos));
            reportedNanos = suspendedNanos;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
