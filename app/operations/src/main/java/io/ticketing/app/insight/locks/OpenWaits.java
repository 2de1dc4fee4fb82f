package io.ticketing.app.insight.locks;

import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.series.Coverage;
import io.ticketing.app.state.KeyMirror;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The waits that go on: those that events told of, and those that only the state of the keys shows. */
public record OpenWaits(Queues queues, KeyMirror keys, Coverage coverage) {
    /** State and events tell the same instant a little differently. */
    private static final long TOLERANCE_NANOS = 100_000_000L;

    /** A wait for a set is there for each of its keys. */
    public List<Waiters> byKey(long nowNanos) {
        List<Waiters> all = new ArrayList<>(unseen(nowNanos));
        for (Wait wait : queues.all()) {
            wait.queued().keys().forEach(key -> all.add(new Waiters(key, 1, wait.sinceNanos())));
        }
        return all;
    }

    public List<Waiters> of(Subject subject, long nowNanos) {
        List<Waiters> all = new ArrayList<>(unseen(subject, nowNanos));
        for (Wait wait : queues.of(subject)) {
            Key key = subject instanceof Subject.OfKey(Key wanted)
                    ? wanted
                    : wait.queued().keys().getFirst();
            all.add(new Waiters(key, 1, wait.sinceNanos()));
        }
        return all;
    }

    public List<Waiters> unseen(long nowNanos) {
        return keys.contended().keySet().stream()
                .flatMap(key -> unseen(new Subject.OfKey(key), nowNanos).stream())
                .toList();
    }

    /** The state tells when the first of them came; the others were there when events began to be seen. Known of keys only. */
    public List<Waiters> unseen(Subject subject, long nowNanos) {
        ObservedKey state =
                subject instanceof Subject.OfKey(Key key) ? keys.contended().get(key) : null;
        Collection<Wait> seen = queues.of(subject);
        if (state == null || state.waiters() <= seen.size()) {
            return List.of();
        }
        int count = state.waiters() - seen.size();
        long oldest = state.oldestWaiterSinceNanos();
        if (!seen.isEmpty() && seen.iterator().next().sinceNanos() - oldest < TOLERANCE_NANOS) {
            // The first was seen, so the others came later: mostly the state is just ahead of the events.
            return List.of(new Waiters(state.key(), count, Math.max(oldest, state.changedNanos())));
        }
        Waiters first = new Waiters(state.key(), 1, oldest);
        long since = Math.max(oldest, coverage.unbrokenSinceNanos(nowNanos));
        return count == 1 ? List.of(first) : List.of(first, new Waiters(state.key(), count - 1, since));
    }
}
