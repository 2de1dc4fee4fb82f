package io.ticketing.history;

import io.ticketing.history.OrderSearch.Found;
import io.ticketing.history.Violation.Rule;
import io.ticketing.problem.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks whether a correct lock service could have produced a client history. It first applies rules that need only two
 * or three operations. It then searches for a valid order of the operations, separately for each group of keys that
 * were locked together.
 *
 * @param slackNanos how much earlier than its lease a grant may end, to allow for clocks that run at different speeds;
 *     use 0 on one machine
 * @param maxSteps the maximum number of search steps for each group of keys
 */
public record HistoryChecker(long slackNanos, long maxSteps) {
    /**
     * A checker that allows no lease to end early, and whose search takes at most a few seconds and a few hundred
     * megabytes.
     */
    public static final HistoryChecker STRICT = new HistoryChecker(0, 500_000);

    /** Checks whether a correct lock service could have given these answers. */
    public Verdict check(History history) {
        Verdict ofKept = checkKept(history.operations());
        return history.missed() == 0 || ofKept instanceof Verdict.Broken
                ? ofKept
                : new Verdict.GaveUp(Problem.of("check.missed", history.missed()));
    }

    private Verdict checkKept(List<Operation> operations) {
        List<Violation> violations = simple(operations);
        List<String> unsearched = new ArrayList<>();
        searchOthers(operations, violations, unsearched);
        if (!violations.isEmpty()) {
            return new Verdict.Broken(violations);
        }
        return unsearched.isEmpty()
                ? new Verdict.Possible(operations.size())
                : new Verdict.GaveUp(Problem.of("check.orders", String.join(", ", unsearched)));
    }

    private List<Violation> simple(List<Operation> operations) {
        OperationIndex index = new OperationIndex(operations);
        List<Violation> violations = new ArrayList<>(new TokenRules(index).violations());
        violations.addAll(new HolderRules(index, slackNanos).violations());
        violations.addAll(new TimeoutRules(index).violations());
        return violations;
    }

    /**
     * Searches for a valid order of the operations in each independent group of keys in which no violation has been
     * found yet.
     */
    private void searchOthers(List<Operation> operations, List<Violation> violations, List<String> unsearched) {
        Set<Operation> explained = new HashSet<>();
        violations.forEach(violation -> explained.addAll(violation.evidence()));
        for (List<Operation> part : KeyGroups.of(operations)) {
            if (part.stream().noneMatch(explained::contains)) {
                search(part, violations, unsearched);
            }
        }
    }

    private void search(List<Operation> part, List<Violation> violations, List<String> unsearched) {
        switch (OrderSearch.search(part, slackNanos, maxSteps)) {
            case ORDER -> {}
            case GAVE_UP ->
                unsearched.add(OperationText.describe(part.get(0).request().keys()));
            case NONE -> violations.add(noOrder(part));
        }
    }

    private Violation noOrder(Collection<Operation> part) {
        Shrinker shrinker = new Shrinker(rest -> OrderSearch.search(rest, slackNanos, maxSteps) == Found.NONE);
        return new Violation(Rule.NO_ORDER, Problem.of("check.noorder"), shrinker.shrink(part));
    }
}
