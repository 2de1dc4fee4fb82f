package io.ticketing.app.ui.drill;

import io.ticketing.app.drill.DrillOrder;
import io.ticketing.app.drill.Fault;
import io.ticketing.protocol.DurationText;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What was chosen and typed for a drill, and what it means. Immutable.
 *
 * @param workers as typed
 * @param keys as typed
 * @param seconds as typed
 * @param name of the cluster, as typed
 */
record DrillForm(Fault fault, String workers, String keys, String seconds, String name) {
    static final DrillForm FIRST = new DrillForm(Fault.SIGKILL, "16", "8", "8", "");

    private static final int MAX_WORKERS = 512;
    private static final int MAX_KEYS = 1_024;
    private static final int MAX_SECONDS = 300;

    /** The number of workers, or empty when it is none. */
    OptionalInt workerCount() {
        return inRange(workers, MAX_WORKERS);
    }

    /** The number of keys, or empty when it is none. */
    OptionalInt keyCount() {
        return inRange(keys, MAX_KEYS);
    }

    /** The seconds between the fault and its end, or empty when they are none. */
    OptionalInt afterSeconds() {
        return DurationText.wholeInRange(seconds, ChronoUnit.SECONDS, 1, MAX_SECONDS);
    }

    private static OptionalInt inRange(String text, int most) {
        try {
            int number = Integer.parseInt(text.strip());
            return number < 1 || number > most ? OptionalInt.empty() : OptionalInt.of(number);
        } catch (NumberFormatException none) {
            return OptionalInt.empty();
        }
    }

    /** The name of the string that says what is wrong, or empty. */
    Optional<String> problem() {
        if (workerCount().isEmpty()) {
            return Optional.of("problem.workers");
        }
        if (keyCount().isEmpty()) {
            return Optional.of("problem.keys");
        }
        return afterSeconds().isEmpty() ? Optional.of("problem.seconds") : Optional.empty();
    }

    /** What is wanted, or empty while a number is wrong. */
    Optional<DrillOrder> order(DrillOrder.Cluster cluster) {
        return problem().isPresent()
                ? Optional.empty()
                : Optional.of(new DrillOrder(
                        cluster,
                        fault,
                        workerCount().getAsInt(),
                        keyCount().getAsInt(),
                        afterSeconds().getAsInt(),
                        name.strip()));
    }
}
