package io.ticketing.server.lock;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.lock.KeyView.WaiterView;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The holders and waiters of all keys: the specification ({@code docs/matrix.md}) as a pure state machine. It has no
 * clock, threads or I/O. The caller passes in a command and the current time, and the resulting {@link Effect}s are
 * emitted in order before {@link #apply} returns.
 *
 * <p><b>Time.</b> All times come from one clock that never goes back between commands and stays far below
 * {@link Long#MAX_VALUE}. A wait times out when the time reaches its deadline: the next command of any kind answers the
 * waiter with T, and the waiter is never granted. A lease expires in the same way, but the keys stay with the holder
 * until something takes them. That is the next acquire (A2, which may overtake the waiters because the expiry path is
 * not FIFO), {@link Command.Advance} on behalf of the first waiter, or {@link Command.Sweep} if there are no waiters.
 * Until then the holder may still release the keys (R1, R2).
 *
 * <p><b>Tokens</b> are unsigned, are never 0, and increase strictly across all keys and grants.
 *
 * <p><b>Owners</b> get no special treatment, except that an acquire that {@linkplain Command.Acquire#mayReclaim may
 * reclaim} replaces an inherited grant of the same owner and key.
 *
 * <p><b>Key sets.</b> A request for several keys is granted completely, under one token, or not at all.
 *
 * <ul>
 * <li>The set is granted immediately if every key is unregistered (A1), or every key is expired or unregistered (A2).
 * <li>Otherwise the request waits in the queue of each key. It is granted when all its keys are free and it is at the
 * head of all its queues. All queues are in order of arrival, so the oldest waiter is always at the head of its queues,
 * and no order of keys can deadlock.
 * <li>A free key that has waiters is reserved. New requests treat it as held (A3, A4, A5), so requests for single keys
 * cannot starve a set.
 * <li>Keys that become free together are offered to their waiters in order of arrival.
 * <li>A set has one lease. After it expires, the whole grant ends when an acquire takes one of its keys (A2) or one of
 * its keys has a waiter. The other keys then go to their waiters or are deleted.
 * <li>A release must name exactly the keys of the set. A current token with other keys results in
 * {@link Effect.OtherKeySet}.
 * </ul>
 *
 * <p>This class is not thread-safe: one thread applies commands and reads the state. The sink must not change
 * the table.
 */
public final class LockTable implements LockState {
    private final LockTableStore store;
    private final AcquireRules acquireRules;
    private final ReclaimRules reclaimRules;
    private final ReleaseRules releaseRules;
    private final ExpiryRules expiryRules;
    private final DisconnectRules disconnectRules;

    /**
     * Creates an empty table whose leases start when they are granted.
     *
     * @param highestToken the unsigned fencing token just below the first grant's, or 0 to start at 1
     * @param sink receives every result of a command, such as a grant or a timeout, as it happens
     */
    public LockTable(LockLimits limits, long highestToken, Consumer<? super Effect> sink) {
        this(limits, new LockTableStore(highestToken, true), sink);
    }

    /**
     * Creates a table for a cluster leader, with the given holders and no waiters. The leases of those holders are
     * already running. A new grant's lease starts only when {@link #beginLease} is called, after the grant is
     * committed.
     *
     * @param highestToken an unsigned token that is at least as high as every holder's
     * @throws IllegalArgumentException if two holders have the same key
     */
    public LockTable(
            LockLimits limits, long highestToken, Collection<InitialHolder> holders, Consumer<? super Effect> sink) {
        this(limits, new LockTableStore(highestToken, false), sink);
        holders.forEach(store::restore);
    }

    private LockTable(LockLimits limits, LockTableStore store, Consumer<? super Effect> sink) {
        this.store = store;
        Handover handover = new Handover(store, sink);
        acquireRules = new AcquireRules(limits, store, handover, sink);
        reclaimRules = new ReclaimRules(store, sink);
        releaseRules = new ReleaseRules(store, handover, sink);
        expiryRules = new ExpiryRules(store, handover, sink);
        disconnectRules = new DisconnectRules(store, handover, sink);
    }

    /**
     * Applies a command at the given time.
     *
     * @throws IllegalStateException if a grant is due and all tokens have been issued
     */
    public void apply(Command command, long nowNanos) {
        expiryRules.endWaits(nowNanos);
        expiryRules.endGrace(nowNanos);
        switch (command) {
            case Command.Acquire acquire -> {
                if (!reclaimRules.reclaim(acquire, nowNanos)) {
                    acquireRules.apply(acquire, nowNanos);
                }
            }
            case Command.Release release -> releaseRules.apply(release, nowNanos);
            case Command.Disconnect closed -> disconnectRules.dropWaiters(closed.connection(), nowNanos);
            case Command.ReturnGrant undelivered -> disconnectRules.returnGrant(undelivered, nowNanos);
            case Command.Advance() -> expiryRules.endLeases(nowNanos);
            case Command.Sweep() -> {
                expiryRules.endLeases(nowNanos);
                expiryRules.sweep(nowNanos);
            }
        }
    }

    /**
     * Returns a view that stays at the table's present state until it is told that later changes are committed. Call it
     * at most once.
     */
    public CommittedState trackCommits() {
        return new CommittedState(store);
    }

    /**
     * Begins a grace period for holders that the table may have forgotten. Until this time, every acquire is treated as if
     * its keys were held. Known holders can release, and their leases expire.
     *
     * @param forgettableLeaseNanos the longest lease whose end may have been forgotten; only a longer one can be reclaimed
     */
    public void grantNothingUntil(long endNanos, long forgettableLeaseNanos) {
        store.beginGrace(endNanos, forgettableLeaseNanos);
    }

    /** Returns the full lease of the grant that ended last. The sink may ask this when it receives such an end. */
    public long lastEndedLeaseNanos() {
        return store.lastEndedLeaseNanos();
    }

    /** Starts the lease of a grant that has been committed. Does nothing if the grant has already ended. */
    public void beginLease(KeySet keys, long fencingToken, long nowNanos) {
        Grant grant = store.findGrant(keys, fencingToken);
        if (grant != null) {
            store.beginLease(grant, nowNanos);
        }
    }

    /**
     * Returns the earliest time at which a lease, a wait or the grace period ends, so that {@link Command.Advance} must be applied. The
     * time may be in the past, and is {@link Long#MAX_VALUE} if there are no deadlines.
     */
    public long nextDeadlineNanos() {
        return store.nextDeadlineNanos();
    }

    /** Returns the number of pending lease and wait deadlines. */
    int deadlineEntries() {
        return store.deadlineEntries();
    }

    @Override
    public int keyCount() {
        return store.keys();
    }

    @Override
    public int holderCount() {
        return store.holders();
    }

    @Override
    public int waiterCount() {
        return store.waiters();
    }

    @Override
    public int longestQueue() {
        return store.longestQueue();
    }

    @Override
    public long highestToken() {
        return store.highestToken();
    }

    @Override
    public int grantedKeyCount() {
        return store.grantedKeys();
    }

    @Override
    public int lapsedCount() {
        return store.lapsedKeys();
    }

    @Override
    public Optional<KeyView> view(Key key) {
        return store.view(key);
    }

    @Override
    public List<WaiterView> queue(Key key, int limit) {
        return store.queue(key, limit).stream().map(WaiterView::of).toList();
    }

    @Override
    public List<Key> keys(int shard) {
        return store.keysOf(shard);
    }

    @Override
    public List<Key> contendedKeys(int shard) {
        return store.contendedKeysOf(shard);
    }

    /** Visits every waiting request once, in no particular order. The visitor must not apply commands. */
    public void forEachWaiting(Consumer<Command.Acquire> visitor) {
        store.forEachWaiter(waiter -> visitor.accept(waiter.request()));
    }

    @Override
    public boolean holdsAny(long connection) {
        return store.holdsAny(connection);
    }
}
