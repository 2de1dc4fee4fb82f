package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.platform.BoundedMap;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The hosts whose requests were hurt at one key or pattern. This class is not thread-safe. */
public final class Sufferers {
    private static final int MAX_HOSTS = 100;

    /** A host that was hurt this many times less often than the worst is a bystander. */
    private static final int BYSTANDER_FACTOR = 10;

    private final Map<String, Hurt> byHost = new BoundedMap<>(MAX_HOSTS, true);

    /** A count starts again after a minute without harm. */
    private record Hurt(long count, long lastNanos) {}

    void add(String host, long atNanos) {
        byHost.merge(
                host,
                new Hurt(1, atNanos),
                (before, next) -> atNanos - before.lastNanos() > TimeWindow.MINUTE.nanos()
                        ? next
                        : new Hurt(before.count() + 1, atNanos));
    }

    /** Returns the hosts that were hurt since this instant, the worst first. */
    public List<String> since(long nanos) {
        List<Map.Entry<String, Hurt>> hurt = byHost.entrySet().stream()
                .filter(each -> each.getValue().lastNanos() >= nanos)
                .sorted(Comparator.comparingLong(each -> -each.getValue().count()))
                .toList();
        return hurt.stream()
                .filter(each -> BYSTANDER_FACTOR * each.getValue().count()
                        > hurt.getFirst().getValue().count())
                .map(Map.Entry::getKey)
                .toList();
    }
}
