package io.ticketing.app.operations.support.doctor;

import io.ticketing.problem.Problem;
import java.util.Optional;

/**
 * The result of one of the checks of {@code ticketing doctor}.
 *
 * @param name the name of the check, in a word or two
 * @param finding what the check found
 * @param remedy the next step; empty if none is needed or the finding already contains it
 */
public record CheckResult(String name, CheckStatus verdict, Problem finding, Optional<Problem> remedy) {
    /** Returns the finding in English. */
    public String detail() {
        return finding.toString();
    }

    /** Returns the remedy in English, or an empty string if there is none. */
    public String advice() {
        return remedy.map(Problem::toString).orElse("");
    }
}
