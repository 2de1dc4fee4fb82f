package io.ticketing.server.cluster;

import io.ticketing.server.config.LockLimits;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.CommittedState;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Grantee;
import io.ticketing.server.lock.LockState;
import io.ticketing.server.lock.LockTable;
import io.ticketing.server.replica.Decision;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.Replica;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The state of a leader for one unbroken period of serving clients, which starts with its takeover entry in the log.
 * The lock table runs ahead of the log. Its changes of holder are proposed in order, many per entry and one entry at a
 * time. Results are published in order, and not before their entry has been applied unless {@link WriteBehind} allows it.
 * Use it only on the loop thread.
 */
final class LeaderTerm {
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
    private final BatchingPolicy batching = new BatchingPolicy();
    private final UnproposedBatches unproposed;
    private final WriteBehind behind;

    /** The batch that waits for the entry in flight. An entry with nothing but published changes has none. */
    private @Nullable Batch inFlight;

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
            Durability durability,
            long atNanos,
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
        this.behind = new WriteBehind(durability, table, replica.horizon(), atNanos);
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
        propose(unproposed.take(), atNanos);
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

    /** Returns how much longer nothing is granted because the log may lack grants of an earlier term, or 0. */
    long graceNanos(long atNanos) {
        return behind.graceNanos(atNanos);
    }

    /** Has the log brought up to date, so that the next term need not wait for this one's grants. */
    void prepareToStop(long atNanos) {
        behind.prepareToStop(atNanos);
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
        unproposed.add(effect, grantee, behind.note(effect, nowNanos), nowNanos);
    }

    /**
     * Publishes the batches that need not wait for the log. It then proposes the next entry, if none is in flight and the
     * entry need not wait for more requests.
     */
    void flush(long atNanos) {
        while (mayPublishNext(atNanos)) {
            Batch batch = unproposed.take();
            batch.publishEarlyAt(atNanos);
            behind.published(batch.decisions(), atNanos);
            publish(batch, atNanos);
        }
        if (!mayPropose()) {
            return;
        }
        Batch next = unproposed.next();
        if (next.needsLog() ? next.isFull() || batching.isDone(atNanos) : behind.dueNanos() <= atNanos) {
            propose(next.needsLog() && behind.fitsWith(next) ? unproposed.take() : null, atNanos);
        }
    }

    private boolean mayPublishNext(long atNanos) {
        return inFlight == null
                && unconfirmed == null
                && !unproposed.isEmpty()
                && (!unproposed.needsLog() || behind.mayPublish(unproposed.next(), atNanos));
    }

    /** Returns whether every reply and every change of holder that was decided has also been published. */
    boolean isIdle() {
        return inFlight == null && unconfirmed == null && !unproposed.needsLog();
    }

    /** Returns whether everything that was decided is both published and in the log. */
    boolean isDrained() {
        return isIdle() && mayPropose() && !behind.isBehind();
    }

    /**
     * Only one log entry is proposed at a time. A second entry in flight would split the clients into two groups, whose
     * entries are half as full but cost just as much.
     */
    private boolean mayPropose() {
        return unconfirmed == null && appliedSequence == proposedSequence;
    }

    /** Returns when {@link #flush} must be called again to propose an entry, or {@link Long#MAX_VALUE}. */
    long flushAgainNanos() {
        if (!mayPropose()) {
            return Long.MAX_VALUE;
        }
        return unproposed.needsLog() ? batching.untilNanos() : behind.dueNanos();
    }

    private void publish(Batch batch, long atNanos) {
        batch.decisions().forEach(decision -> expiry.published(decision, atNanos));
        state.advanceTo(batch.end());
        committed.accept(batch);
    }

    /** Proposes the changes that were published early, followed by those of the batch. */
    private void propose(@Nullable Batch batch, long atNanos) {
        List<Decision> decisions = behind.takeForEntry();
        if (batch != null) {
            batch.proposedAt(atNanos);
            decisions.addAll(batch.decisions());
        }
        inFlight = batch;
        log.propose(
                new LogEntry.Decisions(takeoverIndex, ++proposedSequence, decisions, behind.proposeHorizon(atNanos)),
                failed);
    }

    /**
     * Publishes the batch whose log entry has been applied, unless that took long. The cause may be a slow disk, but
     * also a pause during which another leader let the leases run. Such a batch waits for {@link #publishUnconfirmed}.
     */
    void applied(long sequence, long atNanos) {
        if (sequence != appliedSequence + 1 || sequence != proposedSequence) {
            throw new IllegalStateException(
                    "Entry " + sequence + " was applied after " + appliedSequence + " of " + proposedSequence + ".");
        }
        appliedSequence = sequence;
        behind.committed();
        Batch batch = inFlight;
        inFlight = null;
        if (batch == null) {
            return;
        }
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
        publish(batch, atNanos);
    }

    /**
     * Returns the batches that were proposed but not yet applied, in order. Only the log can show whether they take
     * effect.
     */
    List<Batch> inDoubt() {
        return inFlight == null ? List.of() : List.of(inFlight);
    }

    /**
     * Removes and returns the batches in doubt after the log has rejected their entry. Their changes have certainly not
     * taken effect.
     */
    List<Batch> takeRefused() {
        List<Batch> refused = inDoubt();
        inFlight = null;
        return refused;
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
