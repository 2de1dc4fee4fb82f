package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.ledger.Bar;
import io.ticketing.app.operations.analysis.ledger.Bursts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * The hosts that suffer in one incident. They decide its team, so a host must not count as recovered because it was spared
 * for a moment. Times are from the local monotonic clock. This class is not thread-safe.
 */
final class SufferingHosts {

    private static final int MAX_HOSTS = 100;

    /** A host has recovered if only others have suffered for this long. */
    private static final long RECOVERY_NANOS = TimeUnit.MINUTES.toNanos(2);

    /** The hosts, starting with the worst of the latest. */
    private final SequencedMap<String, Last> hosts = new LinkedHashMap<>();

    private long latestNanos = Long.MIN_VALUE;

    /** In how many slices any host has suffered. */
    private long slices;

    /** When a host last suffered, and for how long it must be spared to count as recovered. */
    private record Last(long nanos, long slice, long recoveryNanos) {}

    void add(String host, long atNanos) {
        Last before = hosts.get(host);
        if (before != null && atNanos <= before.nanos()) {
            return;
        }
        long recoveryNanos = before == null ? RECOVERY_NANOS : before.recoveryNanos();
        if (before != null && hasRecovered(before)) {
            // Teams that suffer in turn would otherwise be paged at each turn.
            recoveryNanos = Math.clamp(2 * (atNanos - before.nanos()), RECOVERY_NANOS, Bursts.LONGEST_PAUSE_NANOS);
        }
        slices += atNanos > latestNanos ? 1 : 0;
        latestNanos = Math.max(latestNanos, atNanos);
        hosts.putFirst(host, new Last(atNanos, slices, recoveryNanos));
        if (hosts.size() > MAX_HOSTS) {
            hosts.pollLastEntry();
        }
    }

    /** The harm of the others must have lasted, so that a stray failure does not page their team. */
    private boolean hasRecovered(Last last) {
        return last.nanos() < latestNanos - last.recoveryNanos()
                && slices - last.slice() >= Bar.INCIDENT.failingSlices();
    }

    /** Returns the hosts that have not recovered, starting with the worst of the latest. */
    List<String> present() {
        return hosts.entrySet().stream()
                .filter(each -> !hasRecovered(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
