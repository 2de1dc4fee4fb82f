package io.ticketing.app.system.faults;

import io.ticketing.history.History;
import io.ticketing.history.Operation;
import io.ticketing.history.Outcome;
import io.ticketing.history.Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Takes out of a history the one thing that a plain server does not promise: a true answer to the release of a short lease
 * from before a crash. The history must still show that nobody else got such a key while its holder was working.
 */
final class ForgottenChanges {
    private final List<Crash> crashes = new ArrayList<>();

    private record Crash(long beganNanos, long endedNanos) {}

    void onCrash(long beganNanos, long endedNanos) {
        crashes.add(new Crash(beganNanos, endedNanos));
    }

    History excuse(History history) {
        Map<Long, Long> grantedNanos = new HashMap<>();
        for (Operation each : history.operations()) {
            if (each.outcome() instanceof Outcome.Granted(long token)) {
                grantedNanos.put(token, each.returnNanos());
            }
        }
        List<Operation> excused = history.operations().stream()
                .map(each -> each.request() instanceof Request.Release(var _, long token)
                                && hasCrashBetween(grantedNanos.getOrDefault(token, Long.MAX_VALUE), each.returnNanos())
                        ? excuse(each)
                        : each)
                .toList();
        return new History(excused, history.missed());
    }

    private boolean hasCrashBetween(long fromNanos, long toNanos) {
        return crashes.stream().anyMatch(crash -> fromNanos < crash.endedNanos() && toNanos > crash.beganNanos());
    }

    /** A forgotten grant keeps its key until its lease ends. A forgotten release lets its repetition succeed again. */
    private static Operation excuse(Operation release) {
        if (release.outcome() instanceof Outcome.NotCurrent) {
            System.out.println("  A release after a crash was answered with \"not current\".");
            return with(release, new Outcome.NothingDone());
        }
        return release.outcome() instanceof Outcome.Released ? with(release, new Outcome.Unknown()) : release;
    }

    private static Operation with(Operation release, Outcome outcome) {
        return new Operation(
                release.id(), release.client(), release.request(), release.callNanos(), release.returnNanos(), outcome);
    }
}
