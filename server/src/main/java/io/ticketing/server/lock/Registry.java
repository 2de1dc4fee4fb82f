package io.ticketing.server.lock;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Who holds and who waits, kept consistent in all its indexes: keys, queues, connections, deadlines, counts. It decides
 * nothing; the rules do. A current grant whose lease has begun is in exactly one of two places: in the lease heap, or
 * among the lapsed.
 */
final class Registry {
    private final KeyMap<KeyEntry> entries = new KeyMap<>();
    private final KeyMap<KeyEntry> contended = new KeyMap<>();
    private final Map<Long, Integer> grantsByConnection = new HashMap<>();
    private final Map<Long, WaitQueue> waitersByConnection = new HashMap<>();
    private final DeadlineHeap<Grant> leases = new DeadlineHeap<>();
    private final DeadlineHeap<Waiter> waits = new DeadlineHeap<>();
    private final DeadlineHeap<Grant> lapsed = new DeadlineHeap<>();
    private final boolean leasesBeginAtOnce;
    private long highestToken;
    private long arrivals;
    private int holders;
    private int grantedKeys;
    private int lapsedKeys;

    /**
     * An empty one.
     *
     * @param leasesBeginAtOnce whether with the grant, and not with {@link #beginLease}
     */
    Registry(long highestToken, boolean leasesBeginAtOnce) {
        this.highestToken = highestToken;
        this.leasesBeginAtOnce = leasesBeginAtOnce;
    }

    // ---- keys

    @Nullable
    KeyEntry find(Key key) {
        return entries.get(key);
    }

    List<Key> keysOf(int shard) {
        return entries.keys(shard);
    }

    List<Key> contendedKeysOf(int shard) {
        return contended.keys(shard);
    }

    /** The entries of these keys in their order; those that are missing are made. */
    List<KeyEntry> register(KeySet keys) {
        if (keys.isSingle()) {
            return List.of(register(keys.first()));
        }
        List<KeyEntry> registered = new ArrayList<>(keys.size());
        for (Key key : keys.keys()) {
            registered.add(register(key));
        }
        return registered;
    }

    private KeyEntry register(Key key) {
        KeyEntry entry = entries.get(key);
        if (entry == null) {
            entry = new KeyEntry(key);
            entries.put(key, entry);
        }
        return entry;
    }

    /** Forgets a key that nobody holds and nobody waits for. */
    void unregister(KeyEntry idle) {
        entries.remove(idle.key);
    }

    int keys() {
        return entries.size();
    }

    // ---- grants

    /** The current grant with this token that covers one at least of these keys. */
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

    /** Gives the free keys of the request to it, under the next token. The cause is null, and the wait 0, unless it was queued. */
    Effect.Granted grant(
            Command.Acquire request,
            List<KeyEntry> free,
            MatrixRow row,
            @Nullable MatrixRow cause,
            long waitedNanos,
            long nowNanos) {
        return begin(new Grant(request, free, nextToken(), nowNanos), request, row, cause, waitedNanos);
    }

    /** Gives the key of an inherited grant that has just been ended to the retry that reclaims it, under the next token. */
    Effect.Granted grantAgain(Command.Acquire retry, List<KeyEntry> free, long nowNanos) {
        InheritedGrant grant = new InheritedGrant(retry, free, nextToken(), nowNanos);
        grant.setHolderSeen(true);
        return begin(grant, retry, MatrixRow.A2, MatrixRow.DISCONNECT, 0);
    }

    private Effect.Granted begin(
            Grant grant, Command.Acquire request, MatrixRow row, @Nullable MatrixRow cause, long waitedNanos) {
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

    /** Once for each grant. */
    void beginLease(Grant grant, long nowNanos) {
        grant.beginLease(nowNanos);
        leases.add(grant);
    }

    /** Takes in a holder of before. */
    void restore(InitialHolder held) {
        List<KeyEntry> keys = register(held.keys());
        if (keys.stream().anyMatch(KeyEntry::isHeld)) {
            throw new IllegalArgumentException("Two holders of one key among " + held.keys() + ".");
        }
        Grant grant = new InheritedGrant(held.asRequest(), keys, held.fencingToken(), held.grantedNanos());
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

    /** Takes the keys away from their holder; they stay registered until unregistered or granted anew. */
    void end(Grant grant, MatrixRow row, long nowNanos) {
        grant.end(row, nowNanos);
        count(grant, -1);
        leases.remove(grant);
        removeLapsed(grant);
    }

    /** The first grant whose lease has ended and that is not among the lapsed; null when there is none. */
    @Nullable
    Grant firstEndedLease(long nowNanos) {
        return leases.firstEnded(nowNanos);
    }

    /** Its lease has ended and nobody waits: it is due no more, and stays for the sweep. */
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

    /** Of the lapsed, the one whose lease ended first; there must be one. */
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

    /** Queues the request behind its keys. A lapsed lease among them is due again. */
    Waiter enqueue(Command.Acquire request, List<KeyEntry> keys, long nowNanos) {
        WaitQueue own = waitersByConnection.computeIfAbsent(request.requester().connection(), _ -> new WaitQueue());
        Waiter waiter = new Waiter(request, keys, own, ++arrivals, nowNanos);
        waits.add(waiter);
        for (KeyEntry entry : keys) {
            contended.put(entry.key, entry);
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

    /** Takes the waiter out of all its queues. */
    void dequeue(Waiter waiter, MatrixRow row, long nowNanos) {
        waits.remove(waiter);
        waiter.leave(row, nowNanos);
        for (KeyEntry entry : waiter.entries()) {
            if (entry.waiterCount() == 0) {
                contended.remove(entry.key);
            }
        }
        if (waiter.ofConnection().isEmpty()) {
            waitersByConnection.remove(waiter.connection());
        }
    }

    /** Takes out the first waiter whose wait has ended; null when there is none. */
    @Nullable
    Waiter pollEndedWait(MatrixRow row, long nowNanos) {
        Waiter waiter = waits.firstEnded(nowNanos);
        if (waiter != null) {
            dequeue(waiter, row, nowNanos);
        }
        return waiter;
    }

    /** The waiters of a connection in the order of their arrival. */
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

    // ---- deadlines

    /** The earliest end of a lease or a wait, {@link DeadlineHeap#NEVER} for none. */
    long nextDeadlineNanos() {
        return Math.min(leases.nextNanos(), waits.nextNanos());
    }

    /** How many deadlines are kept. */
    int deadlineEntries() {
        return leases.size() + waits.size();
    }
}
