package io.ticketing.app.drills.run;

import io.ticketing.app.drills.faults.Injection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * The faults that one measurement of the local cluster covers. This record is immutable.
 *
 * @param first the fault that started the measurement
 * @param others the faults that were still active then or began later, oldest first
 */
record MeasuredFaults(Injection first, List<Injection> others) {
    /**
     * How long the measurement continues after a fault has begun. It is longer than an election, a lease, and the time
     * for which a leader tolerates a slow disk.
     */
    private static final long AFTER_BEGIN_NANOS = TimeUnit.SECONDS.toNanos(6);

    /** How long the measurement continues after a fault was undone. It is longer than a lease. */
    private static final long AFTER_UNDO_NANOS = TimeUnit.SECONDS.toNanos(4);

    /** Selects the faults of the measurement that {@code first} started from the current list of all faults. */
    static MeasuredFaults of(Injection first, List<Injection> injections) {
        long startNanos = first.atNanos();
        return new MeasuredFaults(
                injections.stream()
                        .filter(each -> each.atNanos() == startNanos)
                        .findFirst()
                        .orElse(first),
                injections.stream()
                        .filter(each -> each.atNanos() != startNanos)
                        .filter(each -> each.lasts() || each.undoneNanos().orElse(each.atNanos()) > startNanos)
                        .toList());
    }

    private Stream<Injection> all() {
        return Stream.concat(Stream.of(first), others.stream());
    }

    /**
     * Returns whether the measurement may end. A node that is paused or cut off may still believe that it leads when it
     * returns, so the measurement waits for that moment. It does not wait for a node whose process has exited.
     */
    boolean haveSettled(long nowNanos, IntPredicate isRunning) {
        return all().allMatch(each -> nowNanos - each.atNanos() > AFTER_BEGIN_NANOS
                && each.undoneNanos().stream().allMatch(undone -> nowNanos - undone > AFTER_UNDO_NANOS)
                && !(each.lasts() && isRunning.test(each.slot())));
    }

    /** Returns when the last fault was undone, or {@code endNanos} if any fault was not. */
    long undoneNanos(long endNanos) {
        return all().mapToLong(each -> each.undoneNanos().orElse(endNanos))
                .max()
                .orElseThrow();
    }
}
