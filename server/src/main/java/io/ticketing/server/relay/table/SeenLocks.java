package io.ticketing.server.relay.table;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.lock.DeadlineHeap;
import io.ticketing.server.lock.InitialHolder;
import io.ticketing.server.lock.KeyMap;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.lock.LockState;
import io.ticketing.server.lock.QueueLengths;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Stores the holders and waiters that the relay has seen, and keeps their counts and deadlines consistent. */
final class SeenLocks implements LockState {
    private final KeyMap<SeenKey> entries = new KeyMap<>();
    private final DeadlineHeap<SeenGrant> deadlines = new DeadlineHeap<>();
    private final QueueLengths queueLengths = new QueueLengths();
    private final Map<Long, Integer> grantsByConnection = new HashMap<>();
    private int shownKeys;
    private int grantedKeys;
    private int lapsedKeys;
    private int holders;
    private int waiters;
    private long highestToken;
    private long inheritedNanos = Long.MIN_VALUE;

    @Nullable
    SeenKey find(Key key) {
        return entries.get(key);
    }

    /** Returns the first holder of any of the keys, or null. */
    @Nullable
    SeenGrant holderOf(KeySet keys) {
        for (Key key : keys.keys()) {
            SeenKey entry = entries.get(key);
            if (entry != null && entry.holder != null) {
                return entry.holder;
            }
        }
        return null;
    }

    boolean hasWaiters(KeySet keys) {
        for (Key key : keys.keys()) {
            SeenKey entry = entries.get(key);
            if (entry != null && entry.waiters > 0) {
                return true;
            }
        }
        return false;
    }

    /** Returns the entries of an acquire's keys, and keeps them until {@link #unpin}. */
    List<SeenKey> pin(KeySet keys) {
        return keys.isSingle()
                ? List.of(pin(keys.first()))
                : keys.keys().stream().map(this::pin).toList();
    }

    private SeenKey pin(Key key) {
        SeenKey entry = entries.get(key);
        if (entry == null) {
            entry = new SeenKey(key);
            entries.put(key, entry);
        }
        entry.unanswered++;
        return entry;
    }

    void unpin(List<SeenKey> keys) {
        for (SeenKey entry : keys) {
            entry.unanswered--;
            removeIfUnused(entry);
        }
    }

    private void removeIfUnused(SeenKey entry) {
        if (entry.holder == null && entry.unanswered == 0) {
            entries.remove(entry.key);
        }
    }

    /** Makes the acquire a waiter, and returns its position in the longest of its queues. */
    int enqueue(SeenAcquire acquire, long nowNanos) {
        acquire.isQueued = true;
        waiters++;
        int position = 1;
        for (SeenKey entry : acquire.keys) {
            shownKeys += entry.isShown() ? 0 : 1;
            queueLengths.grewTo(++entry.waiters);
            entry.changed(MatrixRow.A4, nowNanos);
            position = Math.max(position, entry.positionOf(acquire));
        }
        return position;
    }

    void dequeue(SeenAcquire acquire, MatrixRow row, long nowNanos) {
        acquire.isQueued = false;
        waiters--;
        for (SeenKey entry : acquire.keys) {
            queueLengths.shrankTo(--entry.waiters);
            shownKeys -= entry.isShown() ? 0 : 1;
            entry.changed(row, nowNanos);
        }
    }

    /** Adds a grant, whose keys must have no holder. */
    void add(SeenGrant grant, List<SeenKey> keys, MatrixRow row) {
        for (SeenKey entry : keys) {
            shownKeys += entry.isShown() ? 0 : 1;
            entry.holder = grant;
            entry.freedBy = null;
            entry.noteToken(grant.token, grant.grantedNanos);
            entry.changed(row, grant.grantedNanos);
        }
        grant.isCurrent = true;
        highestToken = Long.compareUnsigned(grant.token, highestToken) > 0 ? grant.token : highestToken;
        deadlines.add(grant);
        count(grant, 1);
    }

    /**
     * Removes a current grant.
     *
     * @param cause what ended the grant, or null if that is unknown
     */
    void remove(SeenGrant grant, @Nullable MatrixRow cause, long nowNanos) {
        for (Key key : grant.keys.keys()) {
            SeenKey entry = Objects.requireNonNull(entries.get(key));
            entry.holder = null;
            entry.freedBy = cause;
            entry.notFreeBeforeNanos = cause == null ? 0 : Math.min(nowNanos, grant.notEndedBeforeNanos());
            entry.changed(cause == null ? entry.lastRow : cause, nowNanos);
            shownKeys -= entry.isShown() ? 0 : 1;
            removeIfUnused(entry);
        }
        grant.isCurrent = false;
        lapsedKeys -= grant.isLapsed ? grant.keys.size() : 0;
        deadlines.remove(grant);
        count(grant, -1);
    }

    private void count(SeenGrant grant, int change) {
        holders += change;
        grantedKeys += change * grant.keys.size();
        grantsByConnection.merge(
                grant.requester.connection(), change, (had, more) -> had + more == 0 ? null : had + more);
    }

    /** Returns a grant whose deadline has been reached, or null. */
    @Nullable
    SeenGrant firstDue(long nowNanos) {
        return deadlines.firstEnded(nowNanos);
    }

    /** Returns the grant with the earliest deadline. There must be a grant. */
    SeenGrant nextDue() {
        return deadlines.first();
    }

    /** Counts the grant as expired, and keeps it in the table until a new deadline. */
    void lapse(SeenGrant grant, long untilNanos) {
        lapsedKeys += grant.isLapsed ? 0 : grant.keys.size();
        grant.isLapsed = true;
        deadlines.remove(grant);
        grant.deadlineNanos = untilNanos;
        deadlines.add(grant);
    }

    /**
     * Treats all current grants as made by an earlier leader or server process. Their closed connections then no longer
     * suggest that the holders have died.
     */
    void inheritGrants(long nowNanos) {
        inheritedNanos = nowNanos;
    }

    /** Returns when the lease ends if a new leader has started it again. */
    long latestLeaseEndNanos(SeenGrant grant) {
        return Math.max(grant.grantedNanos, inheritedNanos) + grant.leaseNanos;
    }

    /** Returns the number of entries, including those that observers do not see. */
    int entryCount() {
        return entries.size();
    }

    @Override
    public int keyCount() {
        return shownKeys;
    }

    @Override
    public int grantedKeyCount() {
        return grantedKeys;
    }

    @Override
    public int lapsedCount() {
        return lapsedKeys;
    }

    @Override
    public int holderCount() {
        return holders;
    }

    @Override
    public int waiterCount() {
        return waiters;
    }

    @Override
    public int longestQueue() {
        return queueLengths.longest();
    }

    @Override
    public long highestToken() {
        return highestToken;
    }

    @Override
    public Optional<KeyView> view(Key key) {
        return Optional.ofNullable(entries.get(key)).filter(SeenKey::isShown).map(this::view);
    }

    private KeyView view(SeenKey entry) {
        long oldestNanos = entry.waiters == 0
                ? 0
                : entry.queue().findFirst().orElseThrow().request.atNanos();
        SeenGrant holder = entry.holder;
        return new KeyView(
                entry.key,
                holder == null ? null : view(holder),
                entry.waiters,
                oldestNanos,
                entry.changedNanos,
                entry.lastRow);
    }

    private KeyView.HolderView view(SeenGrant grant) {
        return new KeyView.HolderView(
                grant.grantedNanos < inheritedNanos ? InitialHolder.GONE : grant.requester,
                grant.keys,
                grant.owner,
                grant.token,
                grant.grantedNanos,
                grant.leaseNanos,
                null);
    }

    @Override
    public List<KeyView.WaiterView> queue(Key key, int limit) {
        SeenKey entry = entries.get(key);
        return entry == null
                ? List.of()
                : entry.queue().limit(limit).map(SeenAcquire::view).toList();
    }

    @Override
    public List<Key> keys(int shard) {
        return entries.values(shard)
                .filter(SeenKey::isShown)
                .map(entry -> entry.key)
                .toList();
    }

    @Override
    public List<Key> contendedKeys(int shard) {
        return entries.values(shard)
                .filter(entry -> entry.waiters > 0)
                .map(entry -> entry.key)
                .toList();
    }

    @Override
    public boolean holdsAny(long connection) {
        return grantsByConnection.containsKey(connection);
    }
}
