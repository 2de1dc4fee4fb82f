package io.ticketing.history;

import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemSentences;
import java.util.List;

/** The result of checking a client history. */
public sealed interface Verdict {
    /** A correct service could have given these answers. */
    record Possible(int operations) implements Verdict {}

    /** No correct service could have given these answers. There is at least one violation. */
    record Broken(List<Violation> violations) implements Verdict {}

    /** The checker found no violation, but could not check everything. */
    record GaveUp(String reason) implements Verdict {
        /** Creates an instance from an error, and stores the English message of that error. */
        public GaveUp(Problem problem) {
            this(ProblemSentences.sentenceOf(problem));
        }

        /** Returns the reason as an error code with message arguments, which can be formatted in English or German. */
        public Problem problem() {
            return ProblemSentences.problemOf(reason);
        }
    }
}
