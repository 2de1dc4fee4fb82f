package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientActivity.Wait;
import io.ticketing.app.drills.faults.clients.ClientActivity.WaitOutcome;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternDetector;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds the keys that have never timed out. While all acquires are refused, a client does not get to its inner locks. */
final class SparedKeys {
    private static final int MAX_PATTERNS = 3;

    /** A fault would probably wait in vain for a key that is used less often. */
    private static final int MIN_ACQUIRES = 5;

    private SparedKeys() {}

    /** Returns their patterns, the most used first. */
    static List<KeyPattern> in(ClientActivity activity) {
        PatternDetector patterns = activity.patterns();
        Map<KeyPattern, List<Wait>> waits = activity.clients().stream()
                .flatMap(client -> client.waits().stream())
                .collect(Collectors.groupingBy(wait -> patterns.of(wait.keys().getFirst())));
        return waits.entrySet().stream()
                .filter(entry -> entry.getValue().size() >= MIN_ACQUIRES
                        && entry.getValue().stream().noneMatch(wait -> wait.outcome() == WaitOutcome.TIMED_OUT))
                .sorted(Comparator.comparingInt(entry -> -entry.getValue().size()))
                .limit(MAX_PATTERNS)
                .map(Map.Entry::getKey)
                .toList();
    }
}
