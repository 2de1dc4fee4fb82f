package io.ticketing.server.loop;

import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.observer.proto.RefusedConnections;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Counts the latest refused connections by host and reason. Anybody who reaches a port can cause them, and every report of
 * statistics repeats them, so they are limited in number and soon forgotten.
 */
final class RecentRefusals {
    static final int MAX_WITH_HOST = 16;

    /** A series outlasts the 10 s that a silent peer takes for each attempt. */
    static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final Map<Origin, Series> series = new LinkedHashMap<>();

    private record Origin(String host, ConnectionRefusal reason) {}

    private record Series(long count, long firstNanos, long lastNanos) {}

    void add(String host, ConnectionRefusal reason, long nowNanos) {
        forgetOld(nowNanos);
        Origin origin = new Origin(host, reason);
        series.merge(
                series.containsKey(origin) || hasRoom() ? origin : new Origin("", reason),
                new Series(1, nowNanos, nowNanos),
                (known, _) -> new Series(known.count() + 1, known.firstNanos(), nowNanos));
    }

    private boolean hasRoom() {
        return series.keySet().stream()
                        .filter(origin -> !origin.host().isEmpty())
                        .count()
                < MAX_WITH_HOST;
    }

    private void forgetOld(long nowNanos) {
        series.values().removeIf(known -> nowNanos - known.lastNanos() > KEPT_NANOS);
    }

    List<RefusedConnections> report(long startedNanos, long nowNanos) {
        forgetOld(nowNanos);
        List<RefusedConnections> report = new ArrayList<>();
        series.forEach((origin, known) -> report.add(RefusedConnections.newBuilder()
                .setHost(origin.host())
                .setReason(origin.reason())
                .setCount(known.count())
                .setFirstUptimeMillis(TimeUnit.NANOSECONDS.toMillis(known.firstNanos() - startedNanos))
                .setLastUptimeMillis(TimeUnit.NANOSECONDS.toMillis(known.lastNanos() - startedNanos))
                .build()));
        return report;
    }
}
