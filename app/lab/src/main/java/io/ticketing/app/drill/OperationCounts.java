package io.ticketing.app.drill;

import io.ticketing.history.Operation;
import io.ticketing.history.Outcome;
import io.ticketing.history.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * What the figures of a drill need of each operation, also of those that are too many to be kept for the check. Takes one
 * operation at a time; to be read when the last has been taken.
 */
final class OperationCounts implements Consumer<Operation> {
    private static final int KEPT_TIMES = 1_000_000;
    private static final int FEWEST_TIMES_OF_A_KEY = 1_000;
    private static final long NANOS_PER_TENTH = 100_000_000L;

    private final long startNanos;
    private final int timesOfAKey;
    private final GrantInstants grants = new GrantInstants(KEPT_TIMES);
    private final Map<String, GrantInstants> grantsOfKeys = new TreeMap<>();
    private final Map<String, Long> longestWaitNanosOfKeys = new HashMap<>();
    private final List<Integer> grantsPerTenth = new ArrayList<>();
    private final Map<String, Long> acquires = new TreeMap<>();
    private final Map<String, Long> releases = new TreeMap<>();
    private long leaseNanos;

    /** @param keys that are contended for, above 0 */
    OperationCounts(long startNanos, int keys) {
        this.startNanos = startNanos;
        this.timesOfAKey = Math.max(FEWEST_TIMES_OF_A_KEY, KEPT_TIMES / keys);
    }

    /** Counts it once it has returned. */
    @Override
    public void accept(Operation operation) {
        if (operation.returnNanos() != Operation.OPEN) {
            boolean isAcquire = operation.request() instanceof Request.Acquire;
            Outcome outcome = operation.outcome();
            String words = outcome instanceof Outcome.NothingDone ? "not served" : HistoryJson.name(outcome);
            (isAcquire ? acquires : releases).merge(words, 1L, Long::sum);
            if (operation.request() instanceof Request.Acquire acquire) {
                leaseNanos = acquire.leaseNanos();
                acquired(operation);
            }
        }
    }

    private void acquired(Operation operation) {
        String key = operation.request().keys().first().toString();
        boolean isGranted = operation.outcome() instanceof Outcome.Granted;
        if (!key.startsWith(Load.FRESH_KEYS)) {
            GrantInstants ofKey = grantsOfKeys.computeIfAbsent(key, _ -> new GrantInstants(timesOfAKey));
            if (isGranted) {
                ofKey.add(operation.returnNanos());
            }
            if (isGranted || operation.outcome() instanceof Outcome.TimedOut) {
                longestWaitNanosOfKeys.merge(key, operation.returnNanos() - operation.callNanos(), Math::max);
            }
        }
        if (isGranted) {
            grants.add(operation.returnNanos());
            countIn(tenthOf(operation.returnNanos()));
        }
    }

    private void countIn(int tenth) {
        while (grantsPerTenth.size() <= tenth) {
            grantsPerTenth.add(0);
        }
        grantsPerTenth.set(tenth, grantsPerTenth.get(tenth) + 1);
    }

    long startNanos() {
        return startNanos;
    }

    /** The tenth of a second since the start that this instant lies in. */
    int tenthOf(long atNanos) {
        return (int) ((atNanos - startNanos) / NANOS_PER_TENTH);
    }

    /** Of all keys. */
    GrantInstants grants() {
        return grants;
    }

    /** Of each key that is contended for. */
    Map<String, GrantInstants> grantsOfKeys() {
        return Collections.unmodifiableMap(grantsOfKeys);
    }

    /** The longest time that an acquire of this contended key waited until it was granted or timed out. */
    long longestWaitNanos(String key) {
        return longestWaitNanosOfKeys.getOrDefault(key, 0L);
    }

    /** The lease that the workers ask for; 0 before the first acquire has returned. */
    long leaseNanos() {
        return leaseNanos;
    }

    /** Grants in each tenth of a second from the start to this instant. */
    List<Integer> grantsPerTenth(long endNanos) {
        return IntStream.rangeClosed(0, tenthOf(endNanos))
                .mapToObj(tenth -> tenth < grantsPerTenth.size() ? grantsPerTenth.get(tenth) : 0)
                .toList();
    }

    /** How many ended how. */
    Map<String, Long> acquires() {
        return Collections.unmodifiableMap(acquires);
    }

    /** How many ended how. */
    Map<String, Long> releases() {
        return Collections.unmodifiableMap(releases);
    }
}
