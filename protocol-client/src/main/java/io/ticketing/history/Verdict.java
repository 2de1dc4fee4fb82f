package io.ticketing.history;

import io.ticketing.problem.Problem;
import java.util.List;

/** What the check of a history found. */
public sealed interface Verdict {
    /** A correct service could have answered so. */
    record Possible(int operations) implements Verdict {}

    /** No correct service could have: at least one violation. */
    record Broken(List<Violation> violations) implements Verdict {}

    /** Nothing wrong was found, but not all could be looked at.  */
    record GaveUp(Problem problem) implements Verdict {
        /** With words that have no code. */
        public GaveUp(String reason) {
            this(Problem.verbatim(reason));
        }

        /** The problem in English. */
        public String reason() {
            return problem.toString();
        }
    }
}
