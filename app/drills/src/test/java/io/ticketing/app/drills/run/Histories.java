package io.ticketing.app.drills.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.ticketing.history.History;
import io.ticketing.history.HistoryChecker;
import io.ticketing.history.Operation;
import io.ticketing.history.OperationText;
import io.ticketing.history.Verdict;
import io.ticketing.history.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Merges and checks client histories in tests. */
public final class Histories {
    private Histories() {}

    /** Merges the histories of recorders that share one clock, giving each operation a unique id. */
    public static History merge(List<History> parts) {
        List<Operation> all = new ArrayList<>();
        for (History part : parts) {
            for (Operation each : part.operations()) {
                all.add(new Operation(
                        all.size() + 1L,
                        each.client(),
                        each.request(),
                        each.callNanos(),
                        each.returnNanos(),
                        each.outcome()));
            }
        }
        return new History(all, parts.stream().mapToLong(History::missed).sum());
    }

    /**
     * Asserts that the recorded requests and replies violate no lock guarantee. The failure message shows the shortest
     * sequence of operations that proves a violation.
     */
    public static void assertNoViolations(History history) {
        switch (HistoryChecker.STRICT.check(history)) {
            case Verdict.Broken(List<Violation> violations) ->
                fail(violations.stream().map(Histories::formatViolation).collect(Collectors.joining("\n")));
            case Verdict.GaveUp gaveUp -> fail(gaveUp.reason());
            case Verdict.Possible(int operations) ->
                assertThat(operations).isEqualTo(history.operations().size());
        }
    }

    private static String formatViolation(Violation violation) {
        long origin = violation.evidence().getFirst().callNanos();
        return violation.rule().title() + ". " + violation.sentence() + "\n"
                + violation.evidence().stream()
                        .map(operation -> OperationText.line(operation, origin))
                        .collect(Collectors.joining("\n"));
    }
}
