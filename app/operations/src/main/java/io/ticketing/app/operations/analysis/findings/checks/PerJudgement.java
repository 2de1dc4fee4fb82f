package io.ticketing.app.operations.analysis.findings.checks;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Keeps what a check has concluded from the harm of the account until that is judged again. The checks run more often
 * than that, and would come to the same conclusion each time.
 */
final class PerJudgement<K, V> {
    private final Map<K, V> conclusions = new HashMap<>();
    private long judgedNanos = Long.MIN_VALUE;

    V get(K subject, CheckRound now, Supplier<V> conclusion) {
        if (judgedNanos != now.account().judgedNanos()) {
            judgedNanos = now.account().judgedNanos();
            conclusions.clear();
        }
        return conclusions.computeIfAbsent(subject, _ -> conclusion.get());
    }
}
