package io.ticketing.app.operations.analysis.alarms;

import io.ticketing.app.operations.analysis.series.SlidingWindow;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts the expiries of a time window. They are judged when the count is read, so that a use which becomes known
 * also applies to the earlier ones. This class is not thread-safe.
 */
final class ExpiryCounter {
    private final Exemptions exemptions;
    private final SlidingWindow<Map<Object, Group>> window;

    private record Group(ReportedEvent example, long count) {
        Group plus(Group other) {
            return new Group(example, count + other.count);
        }
    }

    ExpiryCounter(long windowNanos, int slots, Exemptions exemptions) {
        this.exemptions = exemptions;
        this.window = new SlidingWindow<>(windowNanos, slots, HashMap::new);
    }

    void accept(ReportedEvent event) {
        if (event.kind() == ObservedEvent.Kind.EXPIRED) {
            window.at(event.atNanos()).merge(exemptions.groupOf(event), new Group(event, 1), Group::plus);
        }
    }

    long count(long nowNanos) {
        Map<Object, Group> groups = new HashMap<>();
        window.upTo(nowNanos).forEach(slot -> slot.forEach((id, group) -> groups.merge(id, group, Group::plus)));
        return groups.values().stream()
                .filter(group -> !exemptions.isMeantToExpire(group.example()))
                .mapToLong(Group::count)
                .sum();
    }
}
