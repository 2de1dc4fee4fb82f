package io.ticketing.app.operations.analysis.statistics.blocking;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.Hold;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps a record of the waits and refusals for each contended key. When there are too many keys, the one that was
 * requested least recently is evicted.
 */
public final class BlockageTracker implements LockListener {
    private static final long FORGOTTEN_AFTER_NANOS = 20_000_000_000L;

    private final LockTracker tracker;
    private final BoundedMap<Key, Blockage> byKey;

    private final Map<Client, Run> byHolder;

    /** An unbroken period in which clients kept waiting without success for any of the keys of one holder. */
    private record Run(long sinceNanos, long lastNanos) {}

    /** Creates a tracker for at most {@code limit} keys. */
    public BlockageTracker(LockTracker tracker, int limit) {
        this.tracker = tracker;
        this.byHolder = new BoundedMap<>(limit, true);
        this.byKey = new BoundedMap<>(limit, false);
    }

    @Override
    public void queued(ReportedEvent event, Client client) {
        for (Key key : event.keys()) {
            wanted(key).wanted(event.atNanos(), event.atNanos(), waiters(key) <= 1);
        }
    }

    @Override
    public void refused(ReportedEvent event, Client client) {
        for (Key key : event.keys()) {
            Blockage blockage = wanted(key);
            blockage.wanted(event.atNanos(), event.atNanos(), waiters(key) == 0);
            blockage.failed(client, event);
        }
    }

    @Override
    public void waitEnded(EndedSpan wait) {
        Set<Long> tokens = new HashSet<>();
        for (Key key : wait.span().keys()) {
            Blockage blockage = wanted(key);
            blockage.waitEnded(wait.span(), tokens.add(tracker.keys().token(key)));
            ObservedHolder holder = tracker.keys().holder(key);
            if (holder != null && wait.span().outcome() != LockSpan.SpanOutcome.GRANTED) {
                Client client = tracker.holds().clientOf(holder);
                byHolder.put(
                        client,
                        new Run(
                                waitedForSinceNanos(client, wait.span().fromNanos()),
                                wait.span().toNanos()));
            }
            if (wait.end() != null && wait.span().outcome() == LockSpan.SpanOutcome.TIMED_OUT) {
                blockage.failed(wait.client(), wait.end());
            }
        }
    }

    @Override
    public void granted(Hold hold) {
        hold.grant().keys().forEach(key -> of(key).ifPresent(blockage -> blockage.granted(hold)));
    }

    @Override
    public void holdEnded(EndedSpan hold) {
        hold.span().keys().forEach(key -> of(key).ifPresent(blockage -> blockage.holdEnded(hold)));
    }

    /**
     * Returns since when clients have waited for any key of this holder without a pause, given a wait that began at
     * {@code waitSinceNanos}.
     */
    long waitedForSinceNanos(Client holder, long waitSinceNanos) {
        Run run = byHolder.get(holder);
        return run == null || tracker.coverage().observedNanos(run.lastNanos(), waitSinceNanos) > Blockage.PAUSE_NANOS
                ? waitSinceNanos
                : Math.min(run.sinceNanos(), waitSinceNanos);
    }

    private int waiters(Key key) {
        return tracker.queues().of(new Subject.OfKey(key)).size();
    }

    private Blockage wanted(Key key) {
        Blockage known = byKey.get(key);
        Blockage blockage = known == null ? new Blockage(key, tracker.coverage()) : known;
        byKey.putLast(key, blockage);
        return blockage;
    }

    /** Returns the record of waits and refusals for a key, or empty if the key had none recently. */
    public Optional<Blockage> of(Key key) {
        return Optional.ofNullable(byKey.get(key));
    }

    /** Returns a read-only view of the records of waits and refusals, one for each contended key. */
    public Collection<Blockage> all() {
        return Collections.unmodifiableCollection(byKey.values());
    }

    /**
     * Removes the keys that no client has waited for or been refused recently. A key is kept as long as a grant that
     * clients have waited for is still held.
     */
    public void evictIdle(long nowNanos) {
        byKey.values().removeIf(blockage -> {
            if (tracker.coverage().observedNanos(blockage.lastWantedNanos(), nowNanos) < FORGOTTEN_AFTER_NANOS) {
                return false;
            }
            ObservedHolder holder = tracker.keys().holder(blockage.key());
            return !tracker.keys().contended().containsKey(blockage.key())
                    && (holder == null || holder.grantedNanos() > blockage.lastWantedNanos());
        });
    }
}
