package io.ticketing.benchmarks.recovery;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What a {@link Ledger} has counted.
 *
 * @param failures how often each error other than a time-out occurred
 * @param longestGapSeconds the longest time between two grants
 * @param secondHolders the grants of a key that another worker still held
 * @param staleTokens the grants whose fencing token was not above the key's previous one
 */
record Tally(
        long operations,
        long timeOuts,
        Map<String, Integer> failures,
        double longestGapSeconds,
        long secondHolders,
        long staleTokens) {
    boolean isSafe() {
        return secondHolders == 0 && staleTokens == 0;
    }

    List<String> lines() {
        return List.of(
                String.format(
                        Locale.ROOT,
                        "%,d operations, %,d time-outs, other failures: %s; at most %.2f s without a grant",
                        operations,
                        timeOuts,
                        failures.isEmpty() ? "none" : failures,
                        longestGapSeconds),
                isSafe()
                        ? "no key had two holders, and every fencing token rose"
                        : "UNSAFE: " + secondHolders + " grants of a held key, and " + staleTokens
                                + " fencing tokens that did not rise");
    }
}
