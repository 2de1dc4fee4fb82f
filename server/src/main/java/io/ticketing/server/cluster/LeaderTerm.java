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
 * A leader's time from one take-over: the lock table runs ahead of the log, its decisions are proposed in order, many in one entry and
 * one entry at a time, and nothing is published before its entry was applied. Used on the loop only.
 */
final class LeaderTerm {
    /** With a second one clients fall into two halves, whose entries are half as full and cost the log as much. */
    private static final int ENTRIES_IN_FLIGHT = 1;
    /** So much may wait for the log; it bounds what is kept while nothing is committed. */
    static final int MOST_WAITING = 16_384;

    private final long takeoverIndex;
    /** Room for each waiter that there may be to come and to go. */
    private final long mostOfWaiters;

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
     * Begins with the holders of the replica.
     *
     * @param failed called on any thread when an entry may not be applied: the leader term is over
     * @param committed takes each batch, in order, once it is certain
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
        this.mostOfWaiters = MOST_WAITING + 2L * limits.waiters();
        this.table = new LockTable(
                limits, floor.above(replica.progress().highestToken()), replica.holders(), this::happened);
        this.expiry = new LeaseExpiry(table, unproposed, expiryRule);
        this.log = log;
        this.failed = failed;
        this.committed = committed;
    }

    /**
     * Proposes what is open, which need not hold any decision. A follower hears with the entry after it that the take-over is
     * committed, and without one only with the next heartbeat. The leader of before is a follower now, where clients wait for
     * answers in doubt and go on once they have them.
     */
    void spreadTakeover(long atNanos) {
        propose(atNanos);
    }

    /** The log index of its take-over. */
    long takeoverIndex() {
        return takeoverIndex;
    }

    LockTable table() {
        return table;
    }

    /** Whether so much waits for the log that no acquire can be taken. */
    boolean isOverloaded() {
        return unproposed.load() >= MOST_WAITING || unproposed.ofWaiters() >= mostOfWaiters;
    }

    /** Whether no release can be taken either: each may free a key for others, so they go on for longer. */
    boolean isFull() {
        return unproposed.load() >= 2 * MOST_WAITING;
    }

    LeaseExpiry expiry() {
        return expiry;
    }

    void apply(Command command, long atNanos) {
        nowNanos = atNanos;
        switch (command) {
            case Command.Request _ -> batching.asked();
            case Command.Disconnect _, Command.ReturnGrant _, Command.Advance _, Command.Sweep _ -> {}
        }
        table.apply(command, atNanos);
    }

    /** Something that happened beside the table. */
    void add(Effect effect, long atNanos) {
        nowNanos = atNanos;
        happened(effect);
    }

    private void happened(Effect effect) {
        unproposed.add(effect, nowNanos);
    }

    /** Proposes what was decided as far as the log keeps up, when it is full enough. */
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

    /** When to flush again at the latest, or {@link Long#MAX_VALUE}: what was decided and could go waits for more. */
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

    /** The entry of this leader term with this sequence was applied. */
    void applied(long sequence, long atNanos) {
        if (sequence != appliedSequence + 1 || inFlight.isEmpty()) {
            throw new IllegalStateException(
                    "Entry " + sequence + " was applied after " + appliedSequence + " of " + proposedSequence + ".");
        }
        appliedSequence = sequence;
        Batch batch = inFlight.remove();
        batching.answered(batch.answers(), atNanos - proposedNanos, atNanos);
        batch.decisions().forEach(decision -> expiry.committed(decision, atNanos));
        committed.accept(batch);
    }

    /** Entries that were proposed and not yet applied, in order: whether they will be is for the log to tell. */
    List<Batch> inDoubt() {
        return List.copyOf(inFlight);
    }

    /** The log refused the last entry that was proposed: it is not in doubt, and what it decided has not happened. */
    Batch takeRefused() {
        return inFlight.removeLast();
    }

    /** The sequence of the first entry in doubt. */
    long nextSequence() {
        return appliedSequence + 1;
    }

    /** What was decided and not proposed: it has not happened. */
    List<Batch> notProposed() {
        return unproposed.batches();
    }
}
