package io.ticketing.server.observer;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.KeyMap;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.lock.KeyView.WaiterView;
import io.ticketing.server.lock.LockState;
import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.LockSource;
import io.ticketing.server.loop.LockWatcher;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which keys of the lock table have changed, and reads their state on request. A key that changes a thousand
 * times between two requests is read once. Nothing is tracked before {@link #activate}. Use it only on the lock table's
 * thread.
 *
 * <p>Tracking every change costs that thread about a tenth of its time under load. This class therefore stops tracking
 * and rereads the whole table in small steps when that is cheaper, or when the changes exceed its limit of keys per
 * second. That limit also makes rereading less frequent for larger tables.
 */
final class StateFeed implements LockWatcher {
    /**
     * The approximate number of keys to read per batch. It is small enough that reading never delays lock requests,
     * which run on the same thread, for long.
     */
    static final int SLICE_KEYS = 2_000;

    /** The approximate limit on how often keys are compared with a wanted prefix while one batch of keys is read. */
    private static final int SLICE_COMPARISONS = 10 * SLICE_KEYS;

    private static final int MAX_DIRTY = 65_536;
    /** Reading one key costs about as much as tracking this many changes. */
    private static final int TRACKED_CHANGES_PER_READ = 4;

    private final LockSource loop;
    private final int perSecond;
    private final int maxKeys;
    private final LinkedHashSet<Key> dirty = new LinkedHashSet<>();
    private Set<Long> closed = new HashSet<>();
    private Map<Key, Integer> watchedQueues = Map.of();
    /** The keys whose queues have just started or stopped being watched. */
    private final Set<Key> watchChanged = new HashSet<>();

    private boolean active;
    private KeyScope scope = KeyScope.NONE;
    /** Whether the table has more than {@link #maxKeys} keys. */
    private boolean isTooLarge;

    private long changes;
    private long trackedChangesLeft;
    private boolean hasLostTrack;
    private int nextShard = KeyMap.SHARDS;
    private int rereadKeys;
    private long rereadNanos;

    /** Creates a change tracker without limits on the keys read per second or on the total number of keys. */
    StateFeed(LockSource loop) {
        this(loop, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    /**
     * Creates a change tracker with limits.
     *
     * @param perSecond the approximate number of keys to read per second, assuming two calls of {@link #take} per
     *     second
     * @param maxKeys if the lock table is larger than this, only keys with waiters are read, and at most this many
     */
    StateFeed(LockSource loop, int perSecond, int maxKeys) {
        this.loop = loop;
        this.perSecond = perSecond;
        this.maxKeys = maxKeys;
    }

    @Override
    public void onEffect(Effect effect, long nowNanos) {
        if (changesState(effect)) {
            note(effect.keys());
        }
    }

    @Override
    public void onStateReplaced(LockState after, long nowNanos) {
        if (active) {
            beginRereading();
        }
    }

    @Override
    public void onReplicated(KeySet keys, long nowNanos) {
        note(keys);
    }

    private void note(KeySet keys) {
        changes++;
        if (active && !hasLostTrack) {
            hasLostTrack = isTooLarge || --trackedChangesLeft < 0 || dirty.size() >= MAX_DIRTY;
            if (hasLostTrack) {
                dirty.clear();
            } else {
                dirty.addAll(keys.keys());
            }
        }
    }

    /**
     * Returns whether this outcome of a lock operation changes a key's state as observers see it. A refused request
     * does not, but the end of a lease does.
     */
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
        if (active && loop.state().holdsAny(connection.number())) {
            closed.add(connection.number());
        }
    }

    /** Starts tracking changes, and schedules every existing key that matches the filter to be read once. */
    void activate(KeyScope wanted) {
        active = true;
        scope = wanted;
        beginRereading();
    }

    /** Stops tracking changes. */
    void deactivate() {
        active = false;
        dirty.clear();
        closed.clear();
        hasLostTrack = false;
        nextShard = KeyMap.SHARDS;
        scope = KeyScope.NONE;
        watchedQueues = Map.of();
        watchChanged.clear();
    }

    /**
     * Sets the keys that are read together with their waiters, even if they do not match the key filter. Each key maps
     * to the maximum number of waiters to read. The next batch contains these keys.
     */
    void watchQueues(Map<Key, Integer> limits) {
        watchChanged.addAll(watchedQueues.keySet());
        watchChanged.addAll(limits.keySet());
        watchedQueues = limits;
    }

    /**
     * Reads the next batch: a limited number of changed keys and, while the whole lock table is being reread, the next
     * portion of the table.
     */
    KeyChangeBatch take() {
        long nowNanos = loop.nowNanos();
        int keyCount = loop.state().keyCount();
        plan(keyCount, nowNanos);
        Map<Key, KeySnapshot> rows = new LinkedHashMap<>();
        List<Integer> shards = new ArrayList<>();
        while (isRereading() && rows.size() < SLICE_KEYS && shards.size() < maxShards(keyCount)) {
            shards.add(nextShard);
            takeShard().forEach(key -> read(key, rows, nowNanos));
        }
        List<Key> gone = new ArrayList<>();
        for (Key key : takeChanged()) {
            if (!read(key, rows, nowNanos)) {
                gone.add(key);
            }
        }
        Set<Long> closedSince = closed;
        closed = new HashSet<>();
        return new KeyChangeBatch(
                rows,
                gone,
                shards,
                scope,
                watchedQueues.keySet(),
                closedSince,
                dirty.isEmpty() && !isRereading(),
                keyCount,
                changes,
                hasLostTrack);
    }

    /**
     * Returns how many shards of the lock table one batch may scan. They are limited because skipping the keys that do
     * not match a prefix also takes time.
     */
    private int maxShards(int keyCount) {
        if (!scansEveryKey()) {
            return KeyMap.SHARDS;
        }
        int looksInAShard = (keyCount / KeyMap.SHARDS + 1) * scope.prefixes().size();
        return 1 + SLICE_COMPARISONS / looksInAShard;
    }

    private boolean scansEveryKey() {
        return !isTooLarge && !scope.prefixes().isEmpty();
    }

    private List<Key> takeChanged() {
        List<Key> keys = new ArrayList<>(watchChanged);
        watchChanged.clear();
        for (int i = 0; i < SLICE_KEYS && !dirty.isEmpty(); i++) {
            keys.add(dirty.removeFirst());
        }
        return keys;
    }

    private void plan(int keyCount, long nowNanos) {
        trackedChangesLeft = Math.min(perSecond / 2, KeyMap.SHARDS + (long) TRACKED_CHANGES_PER_READ * keyCount);
        // Use hysteresis, so that a table whose size stays near the limit is not reread at every request.
        boolean isTooLargeNow = keyCount > (isTooLarge ? maxKeys - maxKeys / 10 : maxKeys);
        boolean isRereadDue = hasLostTrack
                && !isRereading()
                && nowNanos - rereadNanos >= TimeUnit.SECONDS.toNanos(1) / perSecond * rereadKeys;
        if (isRereadDue || isTooLargeNow != isTooLarge) {
            isTooLarge = isTooLargeNow;
            beginRereading();
        }
    }

    private void beginRereading() {
        hasLostTrack = false;
        dirty.clear();
        nextShard = 0;
        rereadKeys = 0;
        rereadNanos = loop.nowNanos();
    }

    private boolean isRereading() {
        return nextShard < KeyMap.SHARDS;
    }

    private List<Key> takeShard() {
        List<Key> keys = wantedKeys(nextShard);
        int taken = isTooLarge ? Math.min(keys.size(), maxKeys - rereadKeys) : keys.size();
        nextShard++;
        rereadKeys += taken;
        return keys.subList(0, taken);
    }

    /** Returns the keys that observers need from one shard of the lock table, possibly with duplicates. */
    private List<Key> wantedKeys(int shard) {
        if (scope.isAll()) {
            return isTooLarge ? loop.state().contendedKeys(shard) : loop.state().keys(shard);
        }
        List<Key> keys =
                new ArrayList<>(scope.includesContended() ? loop.state().contendedKeys(shard) : List.of());
        if (scansEveryKey()) {
            loop.state().keys(shard).stream().filter(scope::hasByPrefix).forEach(keys::add);
        }
        watchedQueues.keySet().stream()
                .filter(key -> KeyMap.shardOf(key) == shard)
                .forEach(keys::add);
        return keys;
    }

    /**
     * Puts the key's current state into {@code rows} and returns true, or returns false if the key is not in the lock
     * table or no observer needs it.
     */
    private boolean read(Key key, Map<Key, KeySnapshot> rows, long nowNanos) {
        Optional<KeyView> found =
                loop.state().view(key).filter(view -> scope.has(view) || watchedQueues.containsKey(key));
        found.ifPresent(view -> rows.put(view.key(), row(view, nowNanos)));
        return found.isPresent();
    }

    private KeySnapshot row(KeyView view, long nowNanos) {
        KeyView.HolderView holder = view.holder();
        return new KeySnapshot(
                view,
                view.isExpired(nowNanos),
                holder == null ? null : connection(holder.requester().connection()),
                queue(view.key()));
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
