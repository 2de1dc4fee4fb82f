package io.ticketing.app.drills.run;

import io.ticketing.app.drills.results.ClientHistoryJson;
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
 * Collects a drill's statistics from every operation, even if there are too many operations to store them all. Pass
 * operations one at a time, and read the statistics after the last one.
 */
final class OperationCounts implements Consumer<Operation> {
    private static final int KEPT_TIMES = 1_000_000;
    private static final int MIN_TIMES_OF_A_KEY = 1_000;
    private static final long NANOS_PER_TENTH = 100_000_000L;

    private final long startNanos;
    private final int maxTimesPerKey;
    private final GrantTimestamps grants = new GrantTimestamps(KEPT_TIMES);
    private final Map<String, GrantTimestamps> grantsOfKeys = new TreeMap<>();
    private final Map<String, Long> longestWaitNanosOfKeys = new HashMap<>();
    private final List<Integer> grantsPerTenth = new ArrayList<>();
    private final Map<String, Long> acquires = new TreeMap<>();
    private final Map<String, Long> releases = new TreeMap<>();
    private long leaseNanos;

    /**
     * Creates empty statistics.
     *
     * @param keys the number of contended keys, at least 1
     */
    OperationCounts(long startNanos, int keys) {
        this.startNanos = startNanos;
        this.maxTimesPerKey = Math.max(MIN_TIMES_OF_A_KEY, KEPT_TIMES / keys);
    }

    /** Counts the operation if it is complete, and ignores one that is still waiting for its reply. */
    @Override
    public void accept(Operation operation) {
        if (operation.returnNanos() != Operation.OPEN) {
            boolean isAcquire = operation.request() instanceof Request.Acquire;
            Outcome outcome = operation.outcome();
            String words = outcome instanceof Outcome.NothingDone ? "not served" : ClientHistoryJson.name(outcome);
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
            GrantTimestamps ofKey = grantsOfKeys.computeIfAbsent(key, _ -> new GrantTimestamps(maxTimesPerKey));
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

    /** Returns the index of the tenth of a second, counted from the start, that contains this instant. */
    int tenthOf(long atNanos) {
        return (int) ((atNanos - startNanos) / NANOS_PER_TENTH);
    }

    /** Returns the grant times of all keys together. */
    GrantTimestamps grants() {
        return grants;
    }

    /** Returns the grant times of each contended key. */
    Map<String, GrantTimestamps> grantsOfKeys() {
        return Collections.unmodifiableMap(grantsOfKeys);
    }

    /** Returns the longest time that an acquire of this contended key waited until it was granted or timed out. */
    long longestWaitNanos(String key) {
        return longestWaitNanosOfKeys.getOrDefault(key, 0L);
    }

    /** Returns the lease that the workers request, or 0 before the first acquire has returned. */
    long leaseNanos() {
        return leaseNanos;
    }

    /** Returns the number of grants in each tenth of a second from the start to this instant. */
    List<Integer> grantsPerTenth(long endNanos) {
        return IntStream.rangeClosed(0, tenthOf(endNanos))
                .mapToObj(tenth -> tenth < grantsPerTenth.size() ? grantsPerTenth.get(tenth) : 0)
                .toList();
    }

    /** Returns the number of acquires for each outcome. */
    Map<String, Long> acquires() {
        return Collections.unmodifiableMap(acquires);
    }

    /** Returns the number of releases for each outcome. */
    Map<String, Long> releases() {
        return Collections.unmodifiableMap(releases);
    }
}
