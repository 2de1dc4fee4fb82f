package io.ticketing.testing;

import java.util.concurrent.atomic.AtomicReference;
import org.jetbrains.lincheck.Lincheck;

/**
 * Runs a test under Lincheck's model checker, which switches between its threads at each access to shared memory, in the same orders
 * each time. A failure shows the order that led to it.
 */
public final class Interleavings {
    private static final int MOST = 300;

    private Interleavings() {}

    /** The test makes all that it uses anew, and starts its threads with {@link #together}. {@code -Dticketing.seeds=N} tries more orders. */
    public static void check(Runnable test) {
        Lincheck.runConcurrentTest(Integer.getInteger("ticketing.seeds", MOST), test);
    }

    /** Runs the two on a thread each, and returns when both have ended. */
    public static void together(Runnable one, Runnable other) {
        AtomicReference<Throwable> failure = new AtomicReference<>();
        Thread thread = new Thread(() -> {
            try {
                one.run();
            } catch (RuntimeException | AssertionError failed) {
                failure.set(failed);
            }
        });
        thread.start();
        other.run();
        try {
            thread.join();
        } catch (InterruptedException interrupted) {
            throw new AssertionError(interrupted);
        }
        if (failure.get() != null) {
            throw new AssertionError(failure.get());
        }
    }

    /** In place of AssertJ, all of which the model checker would step through. */
    public static void require(boolean holds, String what) {
        if (!holds) {
            throw new AssertionError("It does not hold that " + what + ".");
        }
    }
}
