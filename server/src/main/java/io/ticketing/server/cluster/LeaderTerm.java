package io.ticketing.server.cluster;

import io.ticketing.server.config.LockLimits;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.CommittedState;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Grantee;
import io.ticketing.server.lock.LockState;
import io.ticketing.server.lock.LockTable;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.Replica;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The state of a leader for one unbroken period of serving clients, which starts with its takeover entry in the log.
 * The lock table runs ahead of the log. Its changes of holder are proposed in order, many per entry and one entry at a
 * time, and no result is published before its entry has been applied. Use it only on the loop thread.
 */
final class LeaderTerm {
    /**
     * Only one log entry is proposed at a time. A second entry in flight would split the clients into two groups, whose
     * entries are half as full but cost just as much.
     */
    private static final int ENTRIES_IN_FLIGHT = 1;
    /**
     * Acquires are refused when this many results of commands are waiting to be proposed to the log. The limit bounds
     * memory use while nothing is being committed.
     */
    static final int MAX_WAITING = 16_384;

    private final long takeoverIndex;
    /**
     * The limit on queue changes (a waiter joins, or leaves without the lock) in the batches that have not been
     * proposed yet. It allows every possible waiter to join and to leave once.
     */
    private final long maxWaiterEffects;

    private final LockTable table;
    private final CommittedState state;
    private final LeaseExpiry expiry;
    private final LongFunction<@Nullable Grantee> grantees;
    private final DecisionLog log;
    private final Consumer<DecisionLog.Failure> failed;
    private final Consumer<Batch> committed;
    private final ArrayDeque<Batch> inFlight = new ArrayDeque<>();
    private final BatchingPolicy batching = new BatchingPolicy();
    private final UnproposedBatches unproposed;
    private @Nullable Batch unconfirmed;
    private long proposedSequence;
    private long appliedSequence;
    private long nowNanos;

    /**
     * Starts a period as leader with the holders from the replicated state.
     *
     * @param grantees returns the client to store with a grant to the connection with a given number, or null
     * @param failed called on any thread when a proposal fails, which ends this period
     * @param committed receives each batch of results, in order, when it may be published
     */
    LeaderTerm(
            Replica.Copy replica,
            LockLimits limits,
            TokenFloor floor,
            ExpiryRule expiryRule,
            LongFunction<@Nullable Grantee> grantees,
            DecisionLog log,
            Consumer<DecisionLog.Failure> failed,
            Consumer<Batch> committed) {
        this.takeoverIndex = replica.progress().takeoverIndex();
        this.maxWaiterEffects = MAX_WAITING + 2L * limits.waiters();
        this.table = new LockTable(
                limits, floor.above(replica.progress().highestToken()), replica.holders(), this::happened);
        this.state = table.trackCommits();
        this.unproposed = new UnproposedBatches(state);
        this.expiry = new LeaseExpiry(table, unproposed, expiryRule);
        this.grantees = grantees;
        this.log = log;
        this.failed = failed;
        this.committed = committed;
    }

    /**
     * Proposes the current batch even if it is empty. From this entry, followers learn that the new leader's takeover
     * entry is committed; otherwise they would have to wait for a heartbeat. That matters for the previous leader,
     * whose clients are waiting to learn whether their last requests were committed.
     */
    void announceTakeover(long atNanos) {
        propose(atNanos);
    }

    /** Returns the log index of the takeover entry, with which this leader started to serve. */
    long takeoverIndex() {
        return takeoverIndex;
    }

    /** Returns the holders and waiters after the last published batch. */
    LockState state() {
        return state;
    }

    /** Visits every request that waits in the lock table, even if its batch has not been published. */
    void forEachWaiting(Consumer<Command.Acquire> visitor) {
        table.forEachWaiting(visitor);
    }

    /** Returns whether so many results are waiting to be proposed to the log that acquires must be refused. */
    boolean isOverloaded() {
        return unproposed.load() >= MAX_WAITING || unproposed.waiterEffects() >= maxWaiterEffects;
    }

    /**
     * Returns whether so many results are waiting to be proposed to the log that even releases must be declined. The
     * limit is higher than for acquires, because each release may free a key for others.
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

    /**
     * Adds a result to the next batch that did not come from the lock table, such as a refusal because the connection
     * has too many unanswered requests.
     */
    void add(Effect effect, long atNanos) {
        nowNanos = atNanos;
        happened(effect);
    }

    private void happened(Effect effect) {
        Grantee grantee = effect instanceof Effect.Granted granted
                ? grantees.apply(granted.requester().connection())
                : null;
        unproposed.add(effect, grantee, nowNanos);
    }

    /**
     * Proposes the next batch of results if no log entry is in flight and the batch need not wait for more requests. A
     * batch that contains neither a reply nor a change of holder is published without a log entry.
     */
    void flush(long atNanos) {
        if (isIdle()) {
            publishWithoutLog();
        } else if (mayPropose() && (unproposed.isNextFull() || batching.isDone(atNanos))) {
            propose(atNanos);
        }
    }

    /** Returns whether every reply and every change of holder that was decided has also been published. */
    boolean isIdle() {
        return inFlight.isEmpty() && unconfirmed == null && !unproposed.needsLog();
    }

    private boolean mayPropose() {
        return unconfirmed == null && unproposed.needsLog() && inFlight.size() < ENTRIES_IN_FLIGHT;
    }

    /**
     * Returns when {@link #flush} must be called again for a batch that is waiting for more requests, or
     * {@link Long#MAX_VALUE}.
     */
    long flushAgainNanos() {
        return mayPropose() ? batching.untilNanos() : Long.MAX_VALUE;
    }

    private void publishWithoutLog() {
        if (!unproposed.isEmpty()) {
            publish(unproposed.take());
        }
    }

    private void publish(Batch batch) {
        state.advanceTo(batch.end());
        committed.accept(batch);
    }

    private void propose(long atNanos) {
        Batch batch = unproposed.take();
        batch.proposedAt(atNanos);
        inFlight.add(batch);
        log.propose(new LogEntry.Decisions(takeoverIndex, ++proposedSequence, batch.decisions()), failed);
    }

    /**
     * Publishes the batch whose log entry has been applied, unless that took long. The cause may be a slow disk, but
     * also a pause during which another leader let the leases run. Such a batch waits for {@link #publishUnconfirmed}.
     */
    void applied(long sequence, long atNanos) {
        if (sequence != appliedSequence + 1 || inFlight.isEmpty()) {
            throw new IllegalStateException(
                    "Entry " + sequence + " was applied after " + appliedSequence + " of " + proposedSequence + ".");
        }
        appliedSequence = sequence;
        Batch batch = inFlight.remove();
        if (batch.isSlowAt(atNanos)) {
            unconfirmed = batch;
        } else {
            publishApplied(batch, atNanos);
        }
    }

    /** Returns whether an applied batch waits until the other nodes have said whether this node still leads. */
    boolean needsConfirmation() {
        return unconfirmed != null;
    }

    /** Publishes the batch that {@linkplain #needsConfirmation waits}, if there is one. */
    void publishUnconfirmed(boolean stillLeads, long atNanos) {
        Batch batch = unconfirmed;
        if (batch != null) {
            unconfirmed = null;
            if (stillLeads) {
                batch.confirm();
            }
            publishApplied(batch, atNanos);
        }
    }

    private void publishApplied(Batch batch, long atNanos) {
        batching.onReplies(batch.answers(), atNanos - batch.proposedNanos(), atNanos);
        batch.decisions().forEach(decision -> expiry.committed(decision, atNanos));
        publish(batch);
    }

    /**
     * Returns the batches that were proposed but not yet applied, in order. Only the log can show whether they take
     * effect.
     */
    List<Batch> inDoubt() {
        return List.copyOf(inFlight);
    }

    /**
     * Removes and returns the last proposed batch after the log has rejected it. Its changes have certainly not taken
     * effect.
     */
    Batch takeRefused() {
        return inFlight.removeLast();
    }

    /** Returns the sequence number of this leader's first log entry that has not been applied yet. */
    long nextSequence() {
        return appliedSequence + 1;
    }

    /** Returns the batches that were never proposed to the log. Their changes have not taken effect. */
    List<Batch> notProposed() {
        return unproposed.batches();
    }
}
