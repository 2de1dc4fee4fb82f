package io.ticketing.app.drills.faults.clients;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Tells markers, which are left to expire, from the locks beside them by the lengths of their leases. The lock of
 * {@link ClientTraffic} guards it.
 */
final class Markers {
    /** Without a release for this long, the keys that expire are all that a fault can aim at. */
    private static final Duration RECENT = Duration.ofSeconds(10);

    private final Map<Duration, Long> grantsByLease = new HashMap<>();
    private final Set<Duration> releasedLeases = new HashSet<>();
    private long lastReleaseNanos;

    void granted(Span.Holding hold) {
        grantsByLease.merge(hold.lease(), 1L, Long::sum);
    }

    void released(Span.Holding hold, long atNanos) {
        releasedLeases.add(hold.lease());
        lastReleaseNanos = atNanos;
    }

    boolean includes(Span.Holding hold) {
        return !releasedLeases.isEmpty()
                && hold.grantedNanos - lastReleaseNanos < RECENT.toNanos()
                && !releasedLeases.contains(hold.lease())
                && grantsByLease.getOrDefault(hold.lease(), 0L) > 1;
    }
}
