package io.ticketing.testing;

import java.util.concurrent.atomic.AtomicReference;
import org.jetbrains.lincheck.Lincheck;

/**
 * Runs a test under Lincheck's model checker, which switches threads at each access to shared memory. Every run tries
 * the same interleavings, and a failure shows the interleaving that caused it.
 */
public final class Interleavings {
    private static final int DEFAULT_INTERLEAVINGS = 100;

    private Interleavings() {}

    /**
     * Runs the test with many interleavings. The test must create all of its state itself, and start its threads with
     * {@link #together}. {@code -Dticketing.seeds=N} sets the number of interleavings.
     */
    public static void check(Runnable test) {
        Lincheck.runConcurrentTest(Integer.getInteger("ticketing.seeds", DEFAULT_INTERLEAVINGS), test);
    }

    /** Runs the two actions concurrently, and returns when both have ended. */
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

    /**
     * Asserts a condition. Use it instead of AssertJ, because the model checker would step through all of AssertJ's
     * code.
     */
    public static void require(boolean holds, String what) {
        if (!holds) {
            throw new AssertionError("It does not hold that " + what + ".");
        }
    }
}
