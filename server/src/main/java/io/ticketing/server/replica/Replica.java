package io.ticketing.server.replica;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.lock.InitialHolder;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.lock.KeyView.HolderView;
import io.ticketing.server.lock.KeyView.WaiterView;
import io.ticketing.server.lock.LockState;
import java.util.List;
import java.util.Optional;

/**
 * The holders as the log tells them. Every node that has applied the same entries has the same replica, but for the
 * instants of the grants, which are those of the node's own monotonic clock when it applied them, or earlier ones
 * that it has learnt of ({@link GrantTimes}): so a lease never ends
 * early by anyone's clock, and no clocks are compared. There are no queues: those are the leader's alone.
 *
 * <p>Thread-safe: one thread applies, others read between two entries.
 */
public final class Replica implements LockState {
    private Holders holders = new Holders();
    private Progress progress = Progress.NEW;
    private GrantTimes grantTimes = GrantTimes.NONE;
    private long checksum;

    /**
     * How far the replica is.
     *
     * @param appliedIndex of the last entry that was applied, 0 for none
     * @param takeoverIndex of the leader whose decisions count, 0 before the first
     * @param sequence of that leader's last decisions
     * @param leaderSlot of that leader, -1 before the first
     * @param highestToken of all grants ever, unsigned
     */
    public record Progress(long appliedIndex, long takeoverIndex, long sequence, int leaderSlot, long highestToken) {
        static final Progress NEW = new Progress(0, 0, 0, -1, 0);
    }

    /**
     * A replica at an instant.
     *
     * @param checksum equal on all nodes at the same applied index
     * @param holders each once, however many keys it has
     */
    public record Copy(Progress progress, long checksum, List<InitialHolder> holders) {
        /** What a new generation begins with at this log index; {@code highestToken} is no lower than any holder's. */
        public static Copy of(long index, long highestToken, List<InitialHolder> holders) {
            long checksum =
                    holders.stream().mapToLong(Checksums::of).reduce(Checksums.mixed(highestToken), (a, b) -> a ^ b);
            return new Copy(new Progress(index, 0, 0, -1, highestToken), checksum, holders);
        }
    }

    /** A place in the log and what a replica there must be: marks of equal index have equal checksums on all nodes. */
    public record IndexedChecksum(long appliedIndex, long checksum) {}

    /**
     * Applies an entry.
     *
     * @param index of the entry in the log, rising
     * @param nowNanos by this node's monotonic clock
     * @return whether it counted; decisions of another leader term, or after a gap, do not
     */
    public synchronized boolean apply(LogEntry entry, long index, long nowNanos) {
        return switch (entry) {
            case LogEntry.Takeover takeover -> {
                progress = new Progress(index, index, 0, takeover.slot(), progress.highestToken());
                yield true;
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
        }
        return counts;
    }

    private void apply(Decision decision, long nowNanos) {
        switch (decision) {
            case Decision.Granted granted ->
                begin(new InitialHolder(
                        granted.keys(), granted.owner(), granted.fencingToken(), nowNanos, granted.leaseNanos()));
            case Decision.Ended ended -> end(ended);
        }
    }

    private void begin(InitialHolder held) {
        holders.add(held);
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
        InitialHolder held = holders.remove(ended.keys().first(), ended.fencingToken());
        if (held != null) {
            checksum ^= Checksums.of(held);
        }
    }

    /**
     * Becomes what a snapshot tells.
     *
     * @throws IllegalStateException if that does not add up to the checksum that it tells
     */
    public void load(Copy snapshot) {
        // A million holders take a second, for which no reader is to wait.
        Replica loaded = new Replica();
        loaded.progress = snapshot.progress();
        snapshot.holders().forEach(loaded::begin);
        if (loaded.checksum() != snapshot.checksum()) {
            throw new IllegalStateException("The snapshot at entry " + loaded.progress.appliedIndex()
                    + " has another checksum than its holders have.");
        }
        synchronized (this) {
            holders = loaded.holders;
            progress = loaded.progress;
            checksum = loaded.checksum;
        }
    }

    /** An entry that holds no decisions, such as a change of the configuration, was applied. */
    public synchronized void passed(long index) {
        progress = new Progress(
                Math.max(index, progress.appliedIndex()),
                progress.takeoverIndex(),
                progress.sequence(),
                progress.leaderSlot(),
                progress.highestToken());
    }

    /** Learns when grants were made, also of those that it has yet to apply. */
    public synchronized void learn(GrantTimes known, long nowNanos) {
        grantTimes = grantTimes.with(known, nowNanos);
    }

    /** All that it has learnt. */
    public synchronized GrantTimes grantTimes() {
        return grantTimes;
    }

    /** How far it is. */
    public synchronized Progress progress() {
        return progress;
    }

    /** All of it at one instant; soon made, however large it is. */
    public synchronized Copy copy() {
        return new Copy(progress, checksum(), holders.copy(grantTimes));
    }

    /** How far it is, with the checksum at that place. */
    public synchronized IndexedChecksum mark() {
        return new IndexedChecksum(progress.appliedIndex(), checksum());
    }

    /** Of the holders and the highest token. */
    public synchronized long checksum() {
        return checksum ^ Checksums.mixed(progress.highestToken());
    }

    @Override
    public synchronized int keyCount() {
        return holders.keyCount();
    }

    @Override
    public synchronized int holderCount() {
        return holders.size();
    }

    @Override
    public int grantedKeyCount() {
        return keyCount();
    }

    /** Only the leader finds that a lease has ended. */
    @Override
    public int lapsedCount() {
        return 0;
    }

    @Override
    public int waiterCount() {
        return 0;
    }

    @Override
    public long highestToken() {
        return progress().highestToken();
    }

    @Override
    public synchronized Optional<KeyView> view(Key key) {
        return Optional.ofNullable(holders.of(key))
                .map(grantTimes::dated)
                .map(held -> new KeyView(key, holderOf(held), 0, 0, held.grantedNanos(), MatrixRow.A1));
    }

    private static HolderView holderOf(InitialHolder held) {
        return new HolderView(
                InitialHolder.GONE,
                held.keys(),
                held.owner(),
                held.fencingToken(),
                held.grantedNanos(),
                held.leaseNanos());
    }

    @Override
    public List<WaiterView> queue(Key key, int limit) {
        return List.of();
    }

    @Override
    public synchronized List<Key> keys(int shard) {
        return holders.keys(shard);
    }

    @Override
    public List<Key> contendedKeys(int shard) {
        return List.of();
    }

    /** No connection of this node holds what the log tells. */
    @Override
    public boolean holdsAny(long connection) {
        return false;
    }
}
