package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.platform.BoundedMap;
import java.util.List;
import java.util.Map;

/** The hosts whose requests were hurt at one key or pattern. This class is not thread-safe. */
public final class Sufferers {
    private static final int MAX_HOSTS = 100;

    /** A host that was hurt this many times less often than the worst is a bystander. */
    private static final int BYSTANDER_FACTOR = 10;

    private final Map<String, Hurt> byHost = new BoundedMap<>(MAX_HOSTS, true);

    /** A count fades by half in each minute, so that an old flood does not hide the hosts that suffer now. */
    private record Hurt(double count, long lastNanos) {
        double countAt(long nanos) {
            return count * Math.pow(0.5, Math.max(0, nanos - lastNanos) / (double) TimeWindow.MINUTE.nanos());
        }
    }

    void add(String host, long atNanos) {
        byHost.merge(host, new Hurt(1, atNanos), (before, _) -> new Hurt(before.countAt(atNanos) + 1, atNanos));
    }

    /** Returns the hosts that were hurt since this instant, the worst first. */
    public List<String> since(long nanos) {
        long lastNanos =
                byHost.values().stream().mapToLong(Hurt::lastNanos).max().orElse(nanos);
        List<Map.Entry<String, Double>> hurt = byHost.entrySet().stream()
                .filter(each -> each.getValue().lastNanos() >= nanos)
                .map(each -> Map.entry(each.getKey(), each.getValue().countAt(lastNanos)))
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .toList();
        return hurt.stream()
                .filter(each ->
                        BYSTANDER_FACTOR * each.getValue() > hurt.getFirst().getValue())
                .map(Map.Entry::getKey)
                .toList();
    }
}
