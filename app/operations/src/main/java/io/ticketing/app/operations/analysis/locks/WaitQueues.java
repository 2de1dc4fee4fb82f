package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The waits that are known from events, in order of arrival. Waits beyond the size limit are only counted. */
public final class WaitQueues {
    private final int limit;
    private final Set<Wait> all = new LinkedHashSet<>();
    private final Map<Subject, Set<Wait>> bySubject = new HashMap<>();
    private final Map<Request, Set<Wait>> byRequest = new HashMap<>();
    private long leftOut;

    /** The fields by which a grant, timeout or disconnect event is matched to the wait that it ends. */
    private record Request(long owner, long connection, List<Key> keys) {
        Request(ReportedEvent event) {
            this(event.owner(), event.connection(), event.keys());
        }
    }

    WaitQueues(int limit) {
        this.limit = limit;
    }

    void add(Wait wait) {
        if (all.size() >= limit) {
            leftOut++;
            return;
        }
        ReportedEvent queued = wait.queued();
        wait.client().noteWaits(1);
        all.add(wait);
        byRequest
                .computeIfAbsent(new Request(queued), _ -> new LinkedHashSet<>(1))
                .add(wait);
        for (Subject subject : Subject.allOf(queued)) {
            bySubject.computeIfAbsent(subject, _ -> new LinkedHashSet<>()).add(wait);
        }
    }

    /** Returns the wait that this outcome ends, or null if the start of the wait was not seen. */
    @Nullable
    Wait find(ReportedEvent outcome) {
        return byRequest.getOrDefault(new Request(outcome), Set.of()).stream()
                .findFirst()
                .orElse(null);
    }

    /** Returns the waits of a key, owner id, connection or host in order of arrival. */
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

    /** Returns how many waits were dropped because of the size limit. */
    public long leftOut() {
        return leftOut;
    }
}
