package io.ticketing.server.observer;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.lock.KeyView.WaiterView;
import io.ticketing.server.lock.LockState;
import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.LockService;
import io.ticketing.server.loop.LockWatcher;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Notes which keys changed, and reads them when asked. A key that changes a thousand times between two looks is read
 * once. On the lock loop only; while nobody looks it notes nothing.
 *
 * <p>A note for each change costs a busy loop a tenth of its time. While the history alone looks, notes therefore end at a limit, and
 * the whole table is read in their place, the less often the larger it is.
 */
final class StateFeed implements LockWatcher {
    /** So many keys are read in one go, that the loop is never away from its clients for long. */
    static final int SLICE_KEYS = 2_000;

    static final int UNLIMITED = Integer.MAX_VALUE;

    private final LockService loop;
    private final LinkedHashSet<Key> dirty = new LinkedHashSet<>();
    private Iterator<Key> unread = Collections.emptyIterator();
    private Set<Long> closed = new HashSet<>();
    private Map<Key, Integer> watchedQueues = Map.of();
    private boolean active;
    private long epoch;
    private long changes;
    private int perSecond = UNLIMITED;
    private int notes;
    private boolean hasLostTrack;
    private long rereadNanos;

    StateFeed(LockService loop) {
        this.loop = loop;
    }

    @Override
    public void onEffect(Effect effect, long nowNanos) {
        if (changesState(effect)) {
            note(effect.keys());
        }
    }

    @Override
    public void onStateReplaced(LockState before, LockState after, long nowNanos) {
        if (active) {
            dirty.addAll(before.keys());
            dirty.addAll(after.keys());
            rereadNanos = 0;
        }
    }

    @Override
    public void onReplicated(KeySet keys, long nowNanos) {
        note(keys);
    }

    private void note(KeySet keys) {
        changes++;
        if (active && !hasLostTrack) {
            dirty.addAll(keys.keys());
            notes++;
            hasLostTrack = notes > perSecond / 2;
        }
    }

    /** To about so many keys a second, at two looks a second; or {@link #UNLIMITED}. */
    void limit(int keysPerSecond) {
        perSecond = keysPerSecond;
        rereadNanos = 0;
    }

    /** Refusals change nothing that is shown; a lease that lapses changes what its key is shown as. */
    private static boolean changesState(Effect effect) {
        return switch (effect) {
            case Effect.Busy _, Effect.NotCurrent _, Effect.OtherKeySet _ -> false;
            case Effect.TimedOut timedOut -> timedOut.row() == MatrixRow.A4;
            case Effect.Queued _,
                    Effect.Granted _,
                    Effect.Released _,
                    Effect.Expired _,
                    Effect.Lapsed _,
                    Effect.WaiterDropped _,
                    Effect.GrantReturned _ -> true;
        };
    }

    @Override
    public void onConnectionClosed(ConnectionInfo connection, long nowNanos) {
        if (active) {
            closed.add(connection.number());
        }
    }

    /** Begins to take notes; every key that is there now will be read once. */
    void activate(long newEpoch) {
        deactivate();
        active = true;
        epoch = newEpoch;
        unread = loop.state().keys().iterator();
    }

    /** Stops taking notes. */
    void deactivate() {
        active = false;
        dirty.clear();
        closed.clear();
        unread = Collections.emptyIterator();
        watchedQueues = Map.of();
    }

    /** The keys whose queues are read too, with the limit for each. */
    void watchQueues(Map<Key, Integer> limits) {
        watchedQueues = limits;
        dirty.addAll(limits.keySet());
    }

    /** Reads what changed, one slice at most. */
    RowBatch take() {
        notes = 0;
        List<Key> present = hasLostTrack && loop.nowNanos() >= rereadNanos ? beginRereading() : null;
        List<KeySnapshot> changed = new ArrayList<>();
        List<Key> gone = new ArrayList<>();
        for (int i = 0; i < SLICE_KEYS && hasMore(); i++) {
            read(nextKey(), changed, gone);
        }
        Set<Long> closedSince = closed;
        closed = new HashSet<>();
        return new RowBatch(
                epoch, changed, gone, closedSince, !hasMore(), loop.state().keyCount(), changes, hasLostTrack, present);
    }

    private List<Key> beginRereading() {
        List<Key> all = loop.state().keys();
        hasLostTrack = false;
        dirty.clear();
        unread = all.iterator();
        rereadNanos = loop.nowNanos() + TimeUnit.SECONDS.toNanos(all.size()) / perSecond;
        return all;
    }

    private boolean hasMore() {
        return !dirty.isEmpty() || unread.hasNext();
    }

    private Key nextKey() {
        return dirty.isEmpty() ? unread.next() : dirty.removeFirst();
    }

    private void read(Key key, List<KeySnapshot> changed, List<Key> gone) {
        Optional<KeyView> view = loop.state().view(key);
        if (view.isPresent()) {
            changed.add(row(view.get()));
        } else {
            gone.add(key);
        }
    }

    private KeySnapshot row(KeyView view) {
        KeyView.HolderView holder = view.holder();
        return new KeySnapshot(
                view, holder == null ? null : connection(holder.requester().connection()), queue(view.key()));
    }

    private List<KeySnapshot.QueuedRow> queue(Key key) {
        Integer limit = watchedQueues.get(key);
        return limit == null
                ? List.of()
                : loop.state().queue(key, limit).stream().map(this::queued).toList();
    }

    private KeySnapshot.QueuedRow queued(WaiterView waiter) {
        return new KeySnapshot.QueuedRow(waiter, connection(waiter.requester().connection()));
    }

    private @Nullable ConnectionInfo connection(long number) {
        return loop.connections().find(number).orElse(null);
    }
}
