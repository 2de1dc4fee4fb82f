package io.ticketing.server.cluster;

import io.ticketing.server.config.LockLimits;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.LockTable;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.Replica;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;

/**
 * The state of a leader from one takeover entry until it stops leading. The lock table runs ahead of the log. Its
 * decisions are proposed in order, many per entry and one entry at a time, and no effect is published before its entry
 * has been applied. Use it only on the loop thread.
 */
final class LeaderTerm {
    /**
     * A second entry in flight would split the clients into two groups, whose entries are half as full but cost just as
     * much.
     */
    private static final int ENTRIES_IN_FLIGHT = 1;
    /**
     * The number of unproposed effects at which acquires are refused. It bounds memory use while nothing is being
     * committed.
     */
    static final int MAX_WAITING = 16_384;

    private final long takeoverIndex;
    /** The limit on unproposed waiter effects. It allows every possible waiter to join and to leave once. */
    private final long maxWaiterEffects;

    private final LockTable table;
    private final LeaseExpiry expiry;
    private final DecisionLog log;
    private final Consumer<DecisionLog.Failure> failed;
    private final Consumer<Batch> committed;
    private final ArrayDeque<Batch> inFlight = new ArrayDeque<>();
    private final BatchingPolicy batching = new BatchingPolicy();
    private final UnproposedBatches unproposed = new UnproposedBatches();
    private long proposedSequence;
    private long proposedNanos;
    private long appliedSequence;
    private long nowNanos;

    /**
     * Starts a leader term with the replica's holders.
     *
     * @param failed called on any thread when a proposal fails, which ends the leader term
     * @param committed receives each batch, in order, when its effects may be published
     */
    LeaderTerm(
            Replica.Copy replica,
            LockLimits limits,
            TokenFloor floor,
            ExpiryRule expiryRule,
            DecisionLog log,
            Consumer<DecisionLog.Failure> failed,
            Consumer<Batch> committed) {
        this.takeoverIndex = replica.progress().takeoverIndex();
        this.maxWaiterEffects = MAX_WAITING + 2L * limits.waiters();
        this.table = new LockTable(
                limits, floor.above(replica.progress().highestToken()), replica.holders(), this::happened);
        this.expiry = new LeaseExpiry(table, unproposed, expiryRule);
        this.log = log;
        this.failed = failed;
        this.committed = committed;
    }

    /**
     * Proposes the current batch even if it is empty. Followers learn that the takeover is committed from the next
     * entry, and would otherwise have to wait for a heartbeat. This matters for the previous leader, whose clients are
     * waiting for the outcome of their in-doubt requests.
     */
    void announceTakeover(long atNanos) {
        propose(atNanos);
    }

    /** Returns the log index of the takeover entry that started this leader term. */
    long takeoverIndex() {
        return takeoverIndex;
    }

    LockTable table() {
        return table;
    }

    /** Returns whether the backlog for the log is so large that acquires must be refused. */
    boolean isOverloaded() {
        return unproposed.load() >= MAX_WAITING || unproposed.waiterEffects() >= maxWaiterEffects;
    }

    /**
     * Returns whether releases must be declined too. Their limit is higher because each release may free a key for
     * others.
     */
    boolean isFull() {
        return unproposed.load() >= 2 * MAX_WAITING;
    }

    LeaseExpiry expiry() {
        return expiry;
    }

    void apply(Command command, long atNanos) {
        nowNanos = atNanos;
        switch (command) {
            case Command.Request _ -> batching.onRequest();
            case Command.Disconnect _, Command.ReturnGrant _, Command.Advance _, Command.Sweep _ -> {}
        }
        table.apply(command, atNanos);
    }

    /** Adds an effect that did not come from the lock table, such as a refusal by the connection's limit. */
    void add(Effect effect, long atNanos) {
        nowNanos = atNanos;
        happened(effect);
    }

    private void happened(Effect effect) {
        unproposed.add(effect, nowNanos);
    }

    /**
     * Proposes the next batch if no entry is in flight and the batch need not wait for more requests. A batch that does
     * not need the log is published directly.
     */
    void flush(long atNanos) {
        if (inFlight.isEmpty() && !unproposed.needsLog()) {
            publishBatch();
        } else if (mayPropose() && (unproposed.isNextFull() || batching.isDone(atNanos))) {
            propose(atNanos);
        }
    }

    private boolean mayPropose() {
        return unproposed.needsLog() && inFlight.size() < ENTRIES_IN_FLIGHT;
    }

    /**
     * Returns when {@link #flush} must be called again for a batch that is waiting for more requests, or
     * {@link Long#MAX_VALUE}.
     */
    long flushAgainNanos() {
        return mayPropose() ? batching.untilNanos() : Long.MAX_VALUE;
    }

    private void publishBatch() {
        if (!unproposed.isEmpty()) {
            committed.accept(unproposed.take());
        }
    }

    private void propose(long atNanos) {
        proposedNanos = atNanos;
        Batch batch = unproposed.take();
        inFlight.add(batch);
        log.propose(new LogEntry.Decisions(takeoverIndex, ++proposedSequence, batch.decisions()), failed);
    }

    /** Publishes the batch whose entry, with this sequence number, has been applied. */
    void applied(long sequence, long atNanos) {
        if (sequence != appliedSequence + 1 || inFlight.isEmpty()) {
            throw new IllegalStateException(
                    "Entry " + sequence + " was applied after " + appliedSequence + " of " + proposedSequence + ".");
        }
        appliedSequence = sequence;
        Batch batch = inFlight.remove();
        batching.onReplies(batch.answers(), atNanos - proposedNanos, atNanos);
        batch.decisions().forEach(decision -> expiry.committed(decision, atNanos));
        committed.accept(batch);
    }

    /**
     * Returns the batches that were proposed but not yet applied, in order. Only the log can show whether they take
     * effect.
     */
    List<Batch> inDoubt() {
        return List.copyOf(inFlight);
    }

    /**
     * Removes and returns the last proposed batch after the log has rejected it. Its decisions have certainly not taken
     * effect.
     */
    Batch takeRefused() {
        return inFlight.removeLast();
    }

    /** Returns the sequence number of the first in-doubt entry. */
    long nextSequence() {
        return appliedSequence + 1;
    }

    /** Returns the batches that were never proposed. Their decisions have not taken effect. */
    List<Batch> notProposed() {
        return unproposed.batches();
    }
}
