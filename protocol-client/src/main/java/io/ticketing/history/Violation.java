package io.ticketing.history;

import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemSentences;
import java.util.Comparator;
import java.util.List;

/**
 * Something that no correct lock service does.
 *
 * @param sentence what happened, to what
 * @param evidence the operations that show it, by their calls; none of them can be left out
 */
public record Violation(Rule rule, String sentence, List<Operation> evidence) {
    /** With the problem in English. */
    public Violation(Rule rule, Problem problem, List<Operation> evidence) {
        this(rule, ProblemSentences.sentenceOf(problem), evidence);
    }

    /** With its code and parts, to be said in any language. */
    public Problem problem() {
        return ProblemSentences.problemOf(sentence);
    }

    /** Puts the evidence in order. */
    public Violation {
        evidence = evidence.stream()
                .distinct()
                .sorted(Comparator.comparingLong(Operation::callNanos).thenComparingLong(Operation::id))
                .toList();
    }

    /** Which rule was broken. */
    public enum Rule {
        /** A token is 0. */
        TOKEN_ZERO(Problem.of("check.rule.token.zero")),
        /** Two grants have the same token. */
        TOKEN_TWICE(Problem.of("check.rule.token.twice")),
        /** A later grant has a lower token. */
        TOKEN_FELL(Problem.of("check.rule.token.fell")),
        /** A key was granted while its holder's lease ran and nobody had asked to release it. */
        TWO_HOLDERS(Problem.of("check.rule.two.holders")),
        /** A holder was told that its token is not current, though its lease ran and nobody else had released it. */
        GRANT_LOST(Problem.of("check.rule.grant.lost")),
        /** A token was released that nobody was granted. */
        RELEASED_UNGRANTED(Problem.of("check.rule.released.ungranted")),
        /** A token was released twice. */
        RELEASED_TWICE(Problem.of("check.rule.released.twice")),
        /** A key was refused as held though nobody can have held it: a release was lost, or a grant that nobody was told of. */
        HELD_BY_NOBODY(Problem.of("check.rule.held.by.nobody")),
        /** Each looks possible alone, but no order of these operations fits. */
        NO_ORDER(Problem.of("check.rule.no.order"));

        @SuppressWarnings("ImmutableEnumChecker") // It is, without the annotation that says so.
        private final Problem title;

        Rule(Problem title) {
            this.title = title;
        }

        /** A few words for people. */
        public String title() {
            return title.toString();
        }

        /** The same, to be said in any language. */
        public Problem problem() {
            return title;
        }
    }
}
