package io.ticketing.history;

import io.ticketing.history.Violation.Rule;
import io.ticketing.problem.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Checks that fencing tokens are never 0, are never reused, and increase: an acquire that was called after another
 * grant returned must get a higher token.
 */
final class TokenRules {
    private final List<RecordedGrant> grants;
    private final List<Violation> found = new ArrayList<>();

    TokenRules(OperationIndex index) {
        this.grants = index.grants();
    }

    List<Violation> violations() {
        neverZero();
        neverTwice();
        alwaysRising();
        return found;
    }

    private void neverZero() {
        for (RecordedGrant grant : grants) {
            if (grant.token() == 0) {
                found.add(new Violation(Rule.TOKEN_ZERO, Problem.of("check.zero"), List.of(grant.acquire())));
            }
        }
    }

    private void neverTwice() {
        Map<Long, RecordedGrant> byToken = new HashMap<>();
        for (RecordedGrant grant : grants) {
            RecordedGrant first = byToken.putIfAbsent(grant.token(), grant);
            if (first != null) {
                found.add(pair(Rule.TOKEN_TWICE, Problem.of("check.twice", tokenText(grant)), first, grant));
            }
        }
    }

    /** Visits the grants in call order, and compares each with the highest token that had been returned by then. */
    private void alwaysRising() {
        List<RecordedGrant> returns = sortedBy(grant -> grant.acquire().returnNanos());
        RecordedGrant highest = null;
        int returned = 0;
        for (RecordedGrant called : sortedBy(grant -> grant.acquire().callNanos())) {
            while (returns.get(returned).acquire().isBefore(called.acquire())) {
                highest = higher(highest, returns.get(returned++));
            }
            if (highest != null && Long.compareUnsigned(called.token(), highest.token()) < 0) {
                found.add(pair(
                        Rule.TOKEN_FELL,
                        Problem.of("check.fell", tokenText(called), tokenText(highest)),
                        highest,
                        called));
            }
        }
    }

    private List<RecordedGrant> sortedBy(ToLongFunction<RecordedGrant> instant) {
        return grants.stream().sorted(Comparator.comparingLong(instant)).toList();
    }

    private static RecordedGrant higher(@Nullable RecordedGrant one, RecordedGrant other) {
        return one != null && Long.compareUnsigned(one.token(), other.token()) > 0 ? one : other;
    }

    private static Violation pair(Rule rule, Problem problem, RecordedGrant one, RecordedGrant other) {
        return new Violation(rule, problem, List.of(one.acquire(), other.acquire()));
    }

    private static String tokenText(RecordedGrant grant) {
        return OperationText.token(grant.token());
    }
}
