package io.ticketing.server.replica;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.lock.InitialHolder;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.lock.KeyView.HolderView;
import io.ticketing.server.lock.KeyView.WaiterView;
import io.ticketing.server.lock.LockState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The replicated state: the holders that result from applying the log. Wait queues are not replicated; only the leader
 * has them.
 *
 * <p>Nodes that have applied the same entries have the same replica, except for the grant times. A node dates each
 * grant by its own monotonic clock when it applies the grant, or earlier if {@link GrantTimes} proves that. So clocks
 * are never compared, and no lease expires early on any node.
 *
 * <p>This class is thread-safe. One thread applies entries, and other threads read between entries.
 */
public final class Replica implements LockState {

    private HolderIndex index = new HolderIndex();
    private Progress progress = Progress.NEW;
    private GrantTimes grantTimes = GrantTimes.NONE;
    private Horizon horizon = Horizon.NONE;
    private long checksum;

    /**
     * How much of the log has been applied to the replicated state.
     *
     * @param appliedIndex the index of the last applied entry, or 0
     * @param takeoverIndex the log index of the takeover entry, with which the current leader started to serve, or 0
     *     before the first takeover
     * @param sequence the sequence number of that leader's last applied entry
     * @param leaderSlot that leader's node number, or -1 before the first takeover
     * @param highestToken the highest unsigned fencing token in the log, or that an earlier leader may have granted
     */
    public record Progress(long appliedIndex, long takeoverIndex, long sequence, int leaderSlot, long highestToken) {
        static final Progress NEW = new Progress(0, 0, 0, -1, 0);
    }

    /**
     * An immutable copy of the replicated lock state.
     *
     * @param checksum a value that is equal on all nodes at the same applied index
     * @param holders each holder once, however many keys it has
     * @param horizon the grants that the holders may lack
     */
    public record Copy(Progress progress, long checksum, List<InitialHolder> holders, Horizon horizon) {
        /**
         * Creates the initial state of a newly founded or recovered cluster at this log index. {@code highestToken}
         * must be at least every holder's token.
         */
        public static Copy of(long index, long highestToken, List<InitialHolder> holders) {
            long checksum =
                    holders.stream().mapToLong(Checksums::of).reduce(Checksums.mixed(highestToken), (a, b) -> a ^ b);
            return new Copy(new Progress(index, 0, 0, -1, highestToken), checksum, holders, Horizon.NONE);
        }
    }

    /**
     * An applied index with the replica's checksum at that index. Equal indexes must have equal checksums on all nodes.
     */
    public record IndexedChecksum(long appliedIndex, long checksum) {}

    /**
     * Applies a log entry.
     *
     * @param index the entry's log index, which must increase from call to call
     * @param nowNanos the time on this node's monotonic clock
     * @return false if the entry was ignored, because it was proposed before the latest leader took over, because its
     *     sequence number is not the next one, or because it has no meaning any more
     */
    public synchronized boolean apply(LogEntry entry, long index, long nowNanos) {
        return switch (entry) {
            case LogEntry.Takeover takeover -> {
                progress = new Progress(index, index, 0, takeover.slot(), progress.highestToken());
                raiseTokenTo(horizon.highestToken());
                yield true;
            }
            case LogEntry.Upgrade _ -> {
                skipTo(index);
                yield false;
            }
            case LogEntry.Decisions decisions -> apply(decisions, index, nowNanos);
        };
    }

    private boolean apply(LogEntry.Decisions entry, long index, long nowNanos) {
        boolean counts =
                entry.takeoverIndex() == progress.takeoverIndex() && entry.sequence() == progress.sequence() + 1;
        progress = new Progress(
                index,
                progress.takeoverIndex(),
                counts ? entry.sequence() : progress.sequence(),
                progress.leaderSlot(),
                progress.highestToken());
        if (counts) {
            entry.decisions().forEach(decision -> apply(decision, nowNanos));
            horizon = entry.horizon();
        }
        return counts;
    }

    private void apply(Decision decision, long nowNanos) {
        switch (decision) {
            case Decision.Granted granted ->
                begin(new InitialHolder(
                        granted.keys(),
                        granted.owner(),
                        granted.fencingToken(),
                        nowNanos,
                        granted.leaseNanos(),
                        granted.grantee()));
            case Decision.Ended ended -> end(ended);
        }
    }

    private void begin(InitialHolder held) {
        index.add(held);
        checksum ^= Checksums.of(held);
        raiseTokenTo(held.fencingToken());
    }

    private void raiseTokenTo(long token) {
        if (Long.compareUnsigned(token, progress.highestToken()) > 0) {
            progress = new Progress(
                    progress.appliedIndex(),
                    progress.takeoverIndex(),
                    progress.sequence(),
                    progress.leaderSlot(),
                    token);
        }
    }

    private void end(Decision.Ended ended) {
        InitialHolder held = index.remove(ended.keys().first(), ended.fencingToken());
        if (held != null) {
            checksum ^= Checksums.of(held);
        }
    }

    /**
     * Replaces the state with a snapshot.
     *
     * @throws IllegalStateException if the snapshot's holders do not match its checksum
     */
    public void load(Copy snapshot) {
        // Build the state outside the lock. A million holders take a second, and readers must not wait that long.
        Replica loaded = new Replica();
        loaded.progress = snapshot.progress();
        snapshot.holders().forEach(loaded::begin);
        if (loaded.checksum() != snapshot.checksum()) {
            throw new IllegalStateException("The snapshot at entry " + loaded.progress.appliedIndex()
                    + " has a checksum that does not match its holders.");
        }
        synchronized (this) {
            index = loaded.index;
            progress = loaded.progress;
            checksum = loaded.checksum;
            horizon = snapshot.horizon();
        }
    }

    /** Advances the applied index past an entry that Raft uses internally, such as a configuration change. */
    public synchronized void skipTo(long index) {
        progress = new Progress(
                Math.max(index, progress.appliedIndex()),
                progress.takeoverIndex(),
                progress.sequence(),
                progress.leaderSlot(),
                progress.highestToken());
    }

    /**
     * Adds upper bounds for the times at which locks were granted. The bounds may cover grants that have not been
     * applied yet.
     */
    public synchronized void mergeGrantTimes(GrantTimes known, long nowNanos) {
        grantTimes = grantTimes.with(known, nowNanos);
    }

    public synchronized GrantTimes grantTimes() {
        return grantTimes;
    }

    public synchronized Progress progress() {
        return progress;
    }

    /** Returns a consistent copy of the whole state. This is fast even for a large replica. */
    public synchronized Copy copy() {
        return new Copy(progress, checksum(), index.copy(grantTimes), horizon);
    }

    /** Returns the applied index together with the checksum at that index. */
    public synchronized IndexedChecksum indexedChecksum() {
        return new IndexedChecksum(progress.appliedIndex(), checksum());
    }

    /** Returns the checksum of the holders and the highest token. */
    public synchronized long checksum() {
        return checksum ^ Checksums.mixed(progress.highestToken());
    }

    @Override
    public synchronized int keyCount() {
        return index.keyCount();
    }

    @Override
    public synchronized int holderCount() {
        return index.size();
    }

    @Override
    public int grantedKeyCount() {
        return keyCount();
    }

    /** Returns 0, because only the leader detects expired leases. */
    @Override
    public int lapsedCount() {
        return 0;
    }

    @Override
    public int waiterCount() {
        return 0;
    }

    @Override
    public int longestQueue() {
        return 0;
    }

    @Override
    public long highestToken() {
        return progress().highestToken();
    }

    @Override
    public synchronized Optional<KeyView> view(Key key) {
        return Optional.ofNullable(index.of(key))
                .map(grantTimes::dated)
                .map(held -> new KeyView(key, holderOf(held), 0, 0, held.grantedNanos(), MatrixRow.A1));
    }

    /** Returns the earliest known time at which a node applied this grant, or empty if the grant has ended. */
    public synchronized OptionalLong grantedNanos(KeySet keys, long fencingToken) {
        InitialHolder held = index.of(keys.first());
        return held != null && held.fencingToken() == fencingToken
                ? OptionalLong.of(grantTimes.dated(held).grantedNanos())
                : OptionalLong.empty();
    }

    private static HolderView holderOf(InitialHolder held) {
        return new HolderView(
                InitialHolder.GONE,
                held.keys(),
                held.owner(),
                held.fencingToken(),
                held.grantedNanos(),
                held.leaseNanos(),
                held.grantee());
    }

    @Override
    public List<WaiterView> queue(Key key, int limit) {
        return List.of();
    }

    @Override
    public synchronized List<Key> keys(int shard) {
        return index.keys(shard);
    }

    @Override
    public List<Key> contendedKeys(int shard) {
        return List.of();
    }

    /** Returns false, because replicated grants do not belong to any connection of this node. */
    @Override
    public boolean holdsAny(long connection) {
        return false;
    }
}
