package io.ticketing.app.console.views.cluster.drills;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.run.DrillRequest;
import io.ticketing.protocol.DurationText;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The immutable content of the form that starts a drill. The strings are the text as typed, and the methods parse them.
 *
 * @param name the cluster's name, typed to confirm a drill on a production cluster
 */
record DrillForm(Fault fault, String workers, String keys, String seconds, String name) {
    static final DrillForm DEFAULT = new DrillForm(Fault.SIGKILL, "16", "8", "8", "");

    private static final int MAX_WORKERS = 512;
    private static final int MAX_KEYS = 1_024;
    private static final int MAX_SECONDS = 300;

    /** Returns the number of workers, or empty if the text is invalid. */
    OptionalInt workerCount() {
        return inRange(workers, MAX_WORKERS);
    }

    /** Returns the number of keys, or empty if the text is invalid. */
    OptionalInt keyCount() {
        return inRange(keys, MAX_KEYS);
    }

    /** Returns the seconds between the fault and its end, or empty if the text is invalid. */
    OptionalInt afterSeconds() {
        return DurationText.wholeInRange(seconds, ChronoUnit.SECONDS, 1, MAX_SECONDS);
    }

    private static OptionalInt inRange(String text, int max) {
        try {
            int number = Integer.parseInt(text.strip());
            return number < 1 || number > max ? OptionalInt.empty() : OptionalInt.of(number);
        } catch (NumberFormatException none) {
            return OptionalInt.empty();
        }
    }

    /** Returns the resource key of the message for the first invalid field, or empty if all fields are valid. */
    Optional<String> problem() {
        if (workerCount().isEmpty()) {
            return Optional.of("problem.workers");
        }
        if (keyCount().isEmpty()) {
            return Optional.of("problem.keys");
        }
        return afterSeconds().isEmpty() ? Optional.of("problem.seconds") : Optional.empty();
    }

    /** Returns the request that starts the drill, or empty if a typed number is invalid. */
    Optional<DrillRequest> order(DrillRequest.Cluster cluster) {
        return problem().isPresent()
                ? Optional.empty()
                : Optional.of(new DrillRequest(
                        cluster,
                        fault,
                        workerCount().getAsInt(),
                        keyCount().getAsInt(),
                        afterSeconds().getAsInt(),
                        name.strip()));
    }
}
