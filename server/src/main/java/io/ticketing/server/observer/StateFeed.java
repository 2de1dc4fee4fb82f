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
import io.ticketing.server.loop.LockService;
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
 * Notes which keys changed, and reads them when asked. A key that changes a thousand times between two looks is read
 * once. On the lock loop only; while nobody looks it notes nothing.
 *
 * <p>A note for each change costs a busy loop a tenth of its time. Notes therefore end where it is cheaper to read the
 * whole table anew, shard by shard, and at the feed's rate, which also makes that the rarer the larger the table is.
 */
final class StateFeed implements LockWatcher {
    /** About so many keys are read in one go, that the loop is never away from its clients for long. */
    static final int SLICE_KEYS = 2_000;

    /** And about so many are held against a prefix to find them. */
    private static final int SLICE_LOOKS = 10 * SLICE_KEYS;

    private static final int MOST_DIRTY = 65_536;
    /** To read a key costs about as much as so many notes. */
    private static final int NOTES_FOR_A_READ = 4;

    private final LockService loop;
    private final int perSecond;
    private final int mostKeys;
    private final LinkedHashSet<Key> dirty = new LinkedHashSet<>();
    private Set<Long> closed = new HashSet<>();
    private Map<Key, Integer> watchedQueues = Map.of();
    /** Whose queue is watched from now on, or no longer. */
    private final Set<Key> watchChanged = new HashSet<>();

    private boolean active;
    private KeyScope scope = KeyScope.NONE;
    /** Whether the table is beyond {@link #mostKeys}. */
    private boolean isTooLarge;

    private long changes;
    private long notesLeft;
    private boolean hasLostTrack;
    private int nextShard = KeyMap.SHARDS;
    private int rereadKeys;
    private long rereadNanos;

    /** Of all keys, as fast as it is asked. */
    StateFeed(LockService loop) {
        this(loop, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    /**
     * A bounded one.
     *
     * @param perSecond about so many keys are read, at two looks a second
     * @param mostKeys of a larger table only the keys that somebody waits for are read, and no more than so many
     */
    StateFeed(LockService loop, int perSecond, int mostKeys) {
        this.loop = loop;
        this.perSecond = perSecond;
        this.mostKeys = mostKeys;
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
            hasLostTrack = isTooLarge || --notesLeft < 0 || dirty.size() >= MOST_DIRTY;
            if (hasLostTrack) {
                dirty.clear();
            } else {
                dirty.addAll(keys.keys());
            }
        }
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
        if (active && loop.state().holdsAny(connection.number())) {
            closed.add(connection.number());
        }
    }

    /** Takes notes from now on; every key of the scope that is there will be read once. */
    void activate(KeyScope wanted) {
        active = true;
        scope = wanted;
        beginRereading();
    }

    /** Stops taking notes. */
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

    /** The keys that are read with their queues, in the scope or not, with the limit for each. The next batch has them. */
    void watchQueues(Map<Key, Integer> limits) {
        watchChanged.addAll(watchedQueues.keySet());
        watchChanged.addAll(limits.keySet());
        watchedQueues = limits;
    }

    /** Reads a slice of what changed, and one of the table if that is being read anew. */
    RowBatch take() {
        long nowNanos = loop.nowNanos();
        int keyCount = loop.state().keyCount();
        plan(keyCount, nowNanos);
        Map<Key, KeySnapshot> rows = new LinkedHashMap<>();
        List<Integer> shards = new ArrayList<>();
        while (isRereading() && rows.size() < SLICE_KEYS && shards.size() < mostShards(keyCount)) {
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
        return new RowBatch(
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

    /** To pass over the keys that have another prefix takes time too. */
    private int mostShards(int keyCount) {
        if (!looksAtEveryKey()) {
            return KeyMap.SHARDS;
        }
        int looksInAShard = (keyCount / KeyMap.SHARDS + 1) * scope.prefixes().size();
        return 1 + SLICE_LOOKS / looksInAShard;
    }

    private boolean looksAtEveryKey() {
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
        notesLeft = Math.min(perSecond / 2, KeyMap.SHARDS + (long) NOTES_FOR_A_READ * keyCount);
        // A table that stays near the limit must not be read anew at each look.
        boolean isTooLargeNow = keyCount > (isTooLarge ? mostKeys - mostKeys / 10 : mostKeys);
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
        int taken = isTooLarge ? Math.min(keys.size(), mostKeys - rereadKeys) : keys.size();
        nextShard++;
        rereadKeys += taken;
        return keys.subList(0, taken);
    }

    /** Some may be named twice. */
    private List<Key> wantedKeys(int shard) {
        if (scope.isAll()) {
            return isTooLarge ? loop.state().contendedKeys(shard) : loop.state().keys(shard);
        }
        List<Key> keys =
                new ArrayList<>(scope.includesContended() ? loop.state().contendedKeys(shard) : List.of());
        if (looksAtEveryKey()) {
            loop.state().keys(shard).stream().filter(scope::hasByPrefix).forEach(keys::add);
        }
        watchedQueues.keySet().stream()
                .filter(key -> KeyMap.shardOf(key) == shard)
                .forEach(keys::add);
        return keys;
    }

    /** False if the key is not in the table, or not wanted. */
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
