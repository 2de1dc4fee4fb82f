package io.ticketing.server.lock;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores the holders and waiters, and keeps the indexes by key, connection and deadline consistent. The rule classes
 * make all decisions. Once its lease has started, a current grant is in exactly one of the heaps {@code leases} and
 * {@code lapsed}. A grant is lapsed if it was found expired without waiters.
 */
final class LockTableStore {
    private final KeyMap<KeyEntry> entries = new KeyMap<>();
    private final KeyMap<KeyEntry> contended = new KeyMap<>();

    private final QueueLengths queueLengths = new QueueLengths();
    private final Map<Long, Integer> grantsByConnection = new HashMap<>();
    private final Map<Long, WaitQueue> waitersByConnection = new HashMap<>();
    private final DeadlineHeap<Grant> leases = new DeadlineHeap<>();
    private final DeadlineHeap<Waiter> waits = new DeadlineHeap<>();
    private final DeadlineHeap<Grant> lapsed = new DeadlineHeap<>();
    private final boolean leasesBeginAtOnce;
    private @Nullable UndoLog undo;
    private long highestToken;
    private long graceEndNanos = DeadlineHeap.NEVER;
    private long forgettableLeaseNanos;
    private long lastEndedLeaseNanos;
    private long arrivals;
    private int holders;
    private int grantedKeys;
    private int lapsedKeys;

    /**
     * Creates an empty store.
     *
     * @param leasesBeginAtOnce whether a lease starts with its grant, rather than with {@link #beginLease}
     */
    LockTableStore(long highestToken, boolean leasesBeginAtOnce) {
        this.highestToken = highestToken;
        this.leasesBeginAtOnce = leasesBeginAtOnce;
    }

    /** Starts recording the state of each key before it changes. */
    UndoLog beginUndoLog() {
        undo = new UndoLog();
        return undo;
    }

    private void beforeChange(List<KeyEntry> keys, @Nullable Waiter leaving) {
        if (undo != null) {
            undo.add(keys, leaving);
        }
    }

    // ---- keys

    @Nullable
    KeyEntry find(Key key) {
        return entries.get(key);
    }

    Optional<KeyView> view(Key key) {
        return Optional.ofNullable(find(key)).map(KeyView::of);
    }

    /** Returns the key's first waiters, at most {@code limit} of them. */
    List<Waiter> queue(Key key, int limit) {
        KeyEntry entry = find(key);
        return entry == null ? List.of() : entry.waiters(limit);
    }

    List<Key> keysOf(int shard) {
        return entries.keys(shard);
    }

    List<Key> contendedKeysOf(int shard) {
        return contended.keys(shard);
    }

    int longestQueue() {
        return queueLengths.longest();
    }

    /** Returns the entries of the keys in order, creating those that are missing. */
    List<KeyEntry> register(KeySet keys) {
        if (keys.isSingle()) {
            return List.of(register(keys.first()));
        }
        List<KeyEntry> registered = new ArrayList<>(keys.size());
        for (Key key : keys.keys()) {
            registered.add(register(key));
        }
        return List.copyOf(registered);
    }

    private KeyEntry register(Key key) {
        KeyEntry entry = entries.get(key);
        if (entry == null) {
            entry = new KeyEntry(key);
            entries.put(key, entry);
        }
        return entry;
    }

    /** Deletes a key that has neither a holder nor waiters. */
    void unregister(KeyEntry idle) {
        entries.remove(idle.key);
    }

    int keys() {
        return entries.size();
    }

    // ---- grants

    /** Returns the current grant that has this token and covers at least one of the keys, or null. */
    @Nullable
    Grant findGrant(KeySet keys, long token) {
        for (Key key : keys.keys()) {
            KeyEntry entry = find(key);
            if (entry != null && entry.isHeldBy(token)) {
                return entry.grant();
            }
        }
        return null;
    }

    /**
     * Grants the free keys to the request under the next fencing token. For a request that was not queued, the
     * arguments for the cause and the time waited are null and 0.
     */
    Effect.Granted grant(
            Command.Acquire request,
            List<KeyEntry> free,
            MatrixRow row,
            @Nullable MatrixRow cause,
            long waitedNanos,
            long nowNanos) {
        return begin(new Grant(request, free, nextToken(), nowNanos), request, row, cause, waitedNanos);
    }

    /**
     * Grants a key under the next fencing token to a retry that replaces its client's grant from an earlier leader. The
     * caller must just have ended that earlier grant.
     */
    Effect.Granted grantAgain(Command.Acquire retry, List<KeyEntry> free, long nowNanos) {
        InheritedGrant grant = new InheritedGrant(retry, free, nextToken(), nowNanos, null);
        grant.setHolderSeen(true);
        return begin(grant, retry, MatrixRow.A2, MatrixRow.DISCONNECT, 0);
    }

    private Effect.Granted begin(
            Grant grant, Command.Acquire request, MatrixRow row, @Nullable MatrixRow cause, long waitedNanos) {
        beforeChange(grant.entries(), null);
        long previousToken = grant.begin(row);
        if (leasesBeginAtOnce) {
            beginLease(grant, grant.grantedNanos());
        }
        count(grant, 1);
        return new Effect.Granted(
                request.requester(),
                row,
                cause,
                request.keys(),
                request.owner(),
                grant.token(),
                previousToken,
                request.leaseNanos(),
                waitedNanos);
    }

    private void count(Grant grant, int change) {
        holders += change;
        grantedKeys += change * grant.keyCount();
        grantsByConnection.merge(grant.connection(), change, (had, more) -> had + more == 0 ? null : had + more);
    }

    /** Starts the grant's lease. Call it only once per grant. */
    void beginLease(Grant grant, long nowNanos) {
        grant.beginLease(nowNanos);
        leases.add(grant);
    }

    /** Adds a holder that was inherited from an earlier leader. */
    void restore(InitialHolder held) {
        List<KeyEntry> keys = register(held.keys());
        if (keys.stream().anyMatch(KeyEntry::isHeld)) {
            throw new IllegalArgumentException("Two holders of one key among " + held.keys() + ".");
        }
        Grant grant =
                new InheritedGrant(held.asRequest(), keys, held.fencingToken(), held.grantedNanos(), held.grantee());
        grant.begin(MatrixRow.A1);
        beginLease(grant, held.grantedNanos());
        count(grant, 1);
    }

    private long nextToken() {
        if (highestToken == -1L) {
            throw new IllegalStateException("All 2^64 - 1 fencing tokens have been issued.");
        }
        return ++highestToken;
    }

    long highestToken() {
        return highestToken;
    }

    /** Ends the grant. Its keys stay in the lock table until the caller deletes them or grants them again. */
    void end(Grant grant, MatrixRow row, long nowNanos) {
        beforeChange(grant.entries(), null);
        grant.end(row, nowNanos);
        lastEndedLeaseNanos = grant.leaseNanos();
        count(grant, -1);
        leases.remove(grant);
        removeLapsed(grant);
    }

    long lastEndedLeaseNanos() {
        return lastEndedLeaseNanos;
    }

    /**
     * Returns the grant whose lease expired first, or null if there is none. It skips grants that {@link #lapse} has
     * already set aside because they have no waiters.
     */
    @Nullable
    Grant firstEndedLease(long nowNanos) {
        return leases.firstEnded(nowNanos);
    }

    /**
     * Sets aside an expired grant that has no waiters. The grant no longer has a deadline, and stays until expired keys
     * are next cleaned up.
     */
    void lapse(Grant grant) {
        leases.remove(grant);
        lapsed.add(grant);
        lapsedKeys += grant.keyCount();
    }

    private boolean removeLapsed(Grant grant) {
        boolean wasLapsed = lapsed.remove(grant);
        lapsedKeys -= wasLapsed ? grant.keyCount() : 0;
        return wasLapsed;
    }

    /**
     * Of the expired grants that were set aside because they have no waiters, returns the one that expired first. There
     * must be one.
     */
    Grant firstLapsed() {
        return lapsed.first();
    }

    boolean holdsAny(long connection) {
        return grantsByConnection.containsKey(connection);
    }

    int grantedKeys() {
        return grantedKeys;
    }

    int lapsedKeys() {
        return lapsedKeys;
    }

    int holders() {
        return holders;
    }

    // ---- waiters

    /**
     * Adds the request to the queues of its keys. If one of those keys has an expired grant that was set aside for lack
     * of waiters, that grant becomes due for expiry again.
     */
    Waiter enqueue(Command.Acquire request, List<KeyEntry> keys, long nowNanos) {
        WaitQueue own = waitersByConnection.computeIfAbsent(request.requester().connection(), _ -> new WaitQueue());
        beforeChange(keys, null);
        Waiter waiter = new Waiter(request, keys, own, ++arrivals, nowNanos);
        waits.add(waiter);
        for (KeyEntry entry : keys) {
            contended.put(entry.key, entry);
            queueLengths.grewTo(entry.waiterCount());
            makeDueAgain(entry);
        }
        return waiter;
    }

    private void makeDueAgain(KeyEntry entry) {
        Grant grant = entry.grant();
        if (grant != null && removeLapsed(grant)) {
            leases.add(grant);
        }
    }

    /** Removes the waiter from all its queues. */
    void dequeue(Waiter waiter, MatrixRow row, long nowNanos) {
        waits.remove(waiter);
        beforeChange(waiter.entries(), waiter);
        waiter.leave(row, nowNanos);
        for (KeyEntry entry : waiter.entries()) {
            queueLengths.shrankTo(entry.waiterCount());
            if (entry.waiterCount() == 0) {
                contended.remove(entry.key);
            }
        }
        if (waiter.connectionQueue().isEmpty()) {
            waitersByConnection.remove(waiter.connection());
        }
    }

    /** Removes and returns the first waiter that has timed out, or returns null. */
    @Nullable
    Waiter pollEndedWait(MatrixRow row, long nowNanos) {
        Waiter waiter = waits.firstEnded(nowNanos);
        if (waiter != null) {
            dequeue(waiter, row, nowNanos);
        }
        return waiter;
    }

    /** Returns a connection's waiters in order of arrival. */
    List<Waiter> waitersOf(long connection) {
        WaitQueue own = waitersByConnection.get(connection);
        return own == null ? List.of() : own.first(Integer.MAX_VALUE);
    }

    void forEachWaiter(Consumer<Waiter> visitor) {
        waitersByConnection.values().forEach(own -> own.first(Integer.MAX_VALUE).forEach(visitor));
    }

    int waiters() {
        return waits.size();
    }

    // ---- the grace period

    void beginGrace(long endNanos, long longestLeaseNanos) {
        graceEndNanos = endNanos;
        forgettableLeaseNanos = longestLeaseNanos;
    }

    /** Returns whether the grant may have ended, and its keys have gone to a holder that the table does not know. */
    boolean mayBeOutdated(Grant grant) {
        return isInGrace() && grant.leaseNanos() <= forgettableLeaseNanos;
    }

    /** Returns whether any key may have a holder that the table does not know. */
    boolean isInGrace() {
        return graceEndNanos != DeadlineHeap.NEVER;
    }

    /** Ends the grace period if its time has come, and then returns the keys that have waiters. */
    List<KeyEntry> pollEndedGrace(long nowNanos) {
        if (nowNanos < graceEndNanos) {
            return List.of();
        }
        graceEndNanos = DeadlineHeap.NEVER;
        return contended.values().toList();
    }

    // ---- deadlines

    /** Returns the earliest end of a lease, a wait or the grace period, or {@link DeadlineHeap#NEVER}. */
    long nextDeadlineNanos() {
        return Math.min(graceEndNanos, Math.min(leases.nextNanos(), waits.nextNanos()));
    }

    /** Returns the number of pending lease and wait deadlines. */
    int deadlineEntries() {
        return leases.size() + waits.size();
    }
}
