package io.ticketing.app.insight.locks;

import io.ticketing.app.insight.client.Subject;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.protocol.Key;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Who waits, in the order of arrival, as far as events have told. A bounded number; what is beyond is counted. */
public final class Queues {
    private final int limit;
    private final Set<Wait> all = new LinkedHashSet<>();
    private final Map<Subject, Set<Wait>> bySubject = new HashMap<>();
    private final Map<Request, Set<Wait>> byRequest = new HashMap<>();
    private long leftOut;

    /** What a wait has in common with its outcome. */
    private record Request(long owner, long connection, List<Key> keys) {
        Request(ObservedEvent event) {
            this(event.owner(), event.connection(), event.keys());
        }
    }

    Queues(int limit) {
        this.limit = limit;
    }

    void add(Wait wait) {
        if (all.size() >= limit) {
            leftOut++;
            return;
        }
        ObservedEvent queued = wait.queued();
        wait.client().noteWaits(1);
        all.add(wait);
        byRequest
                .computeIfAbsent(new Request(queued), _ -> new LinkedHashSet<>(1))
                .add(wait);
        for (Subject subject : Subject.allOf(queued)) {
            bySubject.computeIfAbsent(subject, _ -> new LinkedHashSet<>()).add(wait);
        }
    }

    /** Which wait this outcome ends, or null when its beginning was not seen. */
    @Nullable
    Wait find(ObservedEvent outcome) {
        return byRequest.getOrDefault(new Request(outcome), Set.of()).stream()
                .findFirst()
                .orElse(null);
    }

    /** In their order. */
    public Collection<Wait> of(Subject subject) {
        return bySubject.getOrDefault(subject, Set.of());
    }

    void remove(Wait wait) {
        all.remove(wait);
        wait.client().noteWaits(-1);
        remove(wait, new Request(wait.queued()), byRequest);
        Subject.allOf(wait.queued()).forEach(subject -> remove(wait, subject, bySubject));
    }

    private static <K> void remove(Wait wait, K under, Map<K, Set<Wait>> index) {
        index.computeIfPresent(under, (_, waits) -> waits.remove(wait) && waits.isEmpty() ? null : waits);
    }

    public Collection<Wait> all() {
        return all;
    }

    /** How many waits were not kept, since there were too many. */
    public long leftOut() {
        return leftOut;
    }
}
