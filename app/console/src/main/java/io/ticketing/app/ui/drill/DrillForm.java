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
 * @param place where it is to run
 * @param workers as typed
 * @param keys as typed
 * @param seconds as typed
 */
record DrillForm(Place place, Fault fault, String workers, String keys, String seconds) {
    static final DrillForm FIRST = new DrillForm(Place.OWN3, Fault.SIGKILL, "16", "8", "8");

    private static final int MAX_WORKERS = 512;
    private static final int MAX_KEYS = 1_024;
    private static final int MAX_SECONDS = 300;

    /** Where a drill can run. */
    enum Place {
        OWN3,
        OWN5,
        RUNNING
    }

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

    /**
     * The name of the string that says what is wrong, or empty.
     *
     * @param there the cluster that is connected
     */
    Optional<String> problem(DrillTarget there) {
        if (workerCount().isEmpty()) {
            return Optional.of("problem.workers");
        }
        if (keyCount().isEmpty()) {
            return Optional.of("problem.keys");
        }
        if (afterSeconds().isEmpty()) {
            return Optional.of("problem.seconds");
        }
        return place == Place.RUNNING ? problemThere(there) : Optional.empty();
    }

    private Optional<String> problemThere(DrillTarget there) {
        return switch (there) {
            case DrillTarget.Nothing _ -> Optional.of("problem.unconnected");
            case DrillTarget.Single _ -> Optional.of("problem.single");
            case DrillTarget.Cluster(DrillOrder.Running place)
            when place.safeguards().readOnly() -> Optional.of("problem.readonly");
            case DrillTarget.Cluster(DrillOrder.Running place)
            when place.safeguards().production() -> Optional.of("problem.production");
            case DrillTarget.Cluster _ ->
                fault == Fault.TRANSFER || fault == Fault.BY_HAND ? Optional.empty() : Optional.of("problem.theirs");
        };
    }

    /** What is wanted, or empty while something is wrong. */
    Optional<DrillOrder> order(DrillTarget there) {
        if (problem(there).isPresent()) {
            return Optional.empty();
        }
        DrillOrder.Place chosen =
                switch (place) {
                    case OWN3 -> new DrillOrder.Own(3);
                    case OWN5 -> new DrillOrder.Own(5);
                    case RUNNING -> ((DrillTarget.Cluster) there).place();
                };
        return Optional.of(new DrillOrder(
                chosen,
                fault,
                workerCount().getAsInt(),
                keyCount().getAsInt(),
                afterSeconds().getAsInt()));
    }
}
