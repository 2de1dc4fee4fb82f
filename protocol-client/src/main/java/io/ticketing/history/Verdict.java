package io.ticketing.history;

import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemSentences;
import java.util.List;

/** What the check of a history found. */
public sealed interface Verdict {
    /** A correct service could have answered so. */
    record Possible(int operations) implements Verdict {}

    /** No correct service could have: at least one violation. */
    record Broken(List<Violation> violations) implements Verdict {}

    /** Nothing wrong was found, but not all could be looked at. */
    record GaveUp(String reason) implements Verdict {
        /** With the problem in English. */
        public GaveUp(Problem problem) {
            this(ProblemSentences.sentenceOf(problem));
        }

        /** With its code and parts, to be said in any language. */
        public Problem problem() {
            return ProblemSentences.problemOf(reason);
        }
    }
}
