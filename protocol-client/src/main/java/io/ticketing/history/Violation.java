package io.ticketing.history;

import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemSentences;
import java.util.Comparator;
import java.util.List;

/**
 * Behaviour that a correct lock service never shows.
 *
 * @param sentence an English description of what happened
 * @param evidence a minimal set of operations that proves the violation, sorted by call time
 */
public record Violation(Rule rule, String sentence, List<Operation> evidence) {
    /** Creates an instance from an error, and stores the English message of that error. */
    public Violation(Rule rule, Problem problem, List<Operation> evidence) {
        this(rule, ProblemSentences.sentenceOf(problem), evidence);
    }

    /** Returns the description as an error code with message arguments, which can be formatted in English or German. */
    public Problem problem() {
        return ProblemSentences.problemOf(sentence);
    }

    /** Sorts the evidence by call time and removes duplicates. */
    public Violation {
        evidence = evidence.stream()
                .distinct()
                .sorted(Comparator.comparingLong(Operation::callNanos).thenComparingLong(Operation::id))
                .toList();
    }

    /** The rules that a client history can violate. */
    public enum Rule {
        /** A token is 0. */
        TOKEN_ZERO(Problem.of("check.rule.token.zero")),
        /** Two grants have the same token. */
        TOKEN_TWICE(Problem.of("check.rule.token.twice")),
        /** A later grant has a lower token. */
        TOKEN_FELL(Problem.of("check.rule.token.fell")),
        /** A key was granted again although its holder's lease had not ended and no release had been sent. */
        TWO_HOLDERS(Problem.of("check.rule.two.holders")),
        /**
         * A holder's token was reported as not current, although its lease had not ended and no other release had been
         * sent.
         */
        GRANT_LOST(Problem.of("check.rule.grant.lost")),
        /** A token was released that was never granted. */
        RELEASED_UNGRANTED(Problem.of("check.rule.released.ungranted")),
        /** A token was released twice. */
        RELEASED_TWICE(Problem.of("check.rule.released.twice")),
        /**
         * An acquire timed out although nobody can have held the key. The service lost a release, or made a grant that
         * it did not report.
         */
        HELD_BY_NOBODY(Problem.of("check.rule.held.by.nobody")),
        /** Each operation is possible by itself, but no order of them is valid. */
        NO_ORDER(Problem.of("check.rule.no.order"));

        @SuppressWarnings("ImmutableEnumChecker") // Problem is immutable, but lacks Error Prone's annotation.
        private final Problem title;

        Rule(Problem title) {
            this.title = title;
        }

        /** Returns a short English title for the rule. */
        public String title() {
            return title.toString();
        }

        /** Returns the rule's title as an object that can be formatted in English or German. */
        public Problem problem() {
            return title;
        }
    }
}
