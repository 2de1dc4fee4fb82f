package io.ticketing.server.cluster;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.auth.Credential;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.LockState;
import io.ticketing.server.loop.AbstractLockLoop;
import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.DeadlineTimer;
import io.ticketing.server.loop.LoopThread;
import io.ticketing.server.loop.NotServed;
import io.ticketing.server.loop.ReplySink;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.Replica;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The single-threaded loop that handles lock requests on a cluster node. The leader decides and answers requests; any
 * other node redirects clients to the leader.
 *
 * <p>Role changes arrive through {@link #elected}, {@link #leaderReady}, {@link #notLeader} and {@link #leaderChanged},
 * and log progress through {@link #applied} and {@link #snapshotInstalled}. When Raft reports that this node is ready
 * to lead, the loop proposes a takeover entry, and it starts to serve when that entry has been applied. At that point
 * the replica contains every decision of earlier leaders, and no further decision of theirs can take effect.
 *
 * <p><b>When leadership is lost</b>, waiters and clients whose requests were not yet proposed are told to ask another
 * node. Requests that were already proposed are in doubt. The log soon shows whether they were committed, and their
 * clients wait for that for up to ten seconds. So a client gets the reply "indeterminate" only from a node that was
 * cut off or paused. A leader that leaves on purpose {@linkplain #drain drains} first, so that nothing is in doubt. See
 * {@code docs/adr/0031-grants-on-their-way.md}.
 */
public final class ClusterLoop extends AbstractLockLoop {
    /**
     * How long a former leader waits to learn whether a request that it had proposed was committed. After that, the
     * client gets the reply "indeterminate".
     */
    static final long IN_DOUBT_NANOS = 10_000_000_000L;
    /**
     * After a failed proposal, the delay before this node proposes a new takeover entry (the entry with which a leader
     * starts to serve), if it is still the Raft leader.
     */
    static final long RETRY_NANOS = 50_000_000L;

    private static final int UNKNOWN_SLOT = -1;

    private final LockLimits limits;
    private final TokenFloor floor;
    private final ExpiryRule expiryRule;
    private final Durability durability;
    private final int slot;
    private final Replica replica;
    private final DecisionLog log;

    private final DeadlineTimer deadline;
    private final DeadlineTimer batchTimer;
    private final InDoubtBatches inDoubt = new InDoubtBatches();
    private final EarlyCommands early = new EarlyCommands();
    private final Drain drain = new Drain();
    private final UntoldGrants untold = new UntoldGrants();
    private @Nullable LeaderTerm term;
    private int leaderSlot = UNKNOWN_SLOT;
    private boolean mayLead;
    private boolean stopped;
    private long leaderSinceNanos;

    /** Since when this node has owed its clients a commit. It outlasts a term that ends with a failed proposal. */
    private OptionalLong owingSinceNanos = OptionalLong.empty();
    /**
     * Increases whenever this node tries to start serving as leader, starts or stops, so that callbacks from an earlier
     * attempt can be recognized and ignored.
     */
    private long attempt;

    /**
     * Creates a loop that starts as a follower.
     *
     * @param slot this node's number in the cluster
     * @param replica this node's copy of the lock holders, to which the caller applies each entry before calling
     *     {@link #applied}
     * @param nanoTime a monotonic clock
     */
    public ClusterLoop(
            LockLimits limits,
            TokenFloor floor,
            int slot,
            Replica replica,
            DecisionLog log,
            LoopThread thread,
            LongSupplier nanoTime) {
        this(limits, floor, ExpiryRule.AT_ONCE, Durability.EVERY_LEASE, slot, replica, log, thread, nanoTime);
    }

    /**
     * Creates a loop with other rules than a cluster's. A single server with a data directory uses this loop too. It
     * deletes expired keys lazily, and may answer before the log has committed.
     */
    public ClusterLoop(
            LockLimits limits,
            TokenFloor floor,
            ExpiryRule expiryRule,
            Durability durability,
            int slot,
            Replica replica,
            DecisionLog log,
            LoopThread thread,
            LongSupplier nanoTime) {
        super(thread, nanoTime);
        this.expiryRule = expiryRule;
        this.durability = durability;
        this.limits = limits;
        this.floor = floor;
        this.slot = slot;
        this.replica = replica;
        this.log = log;
        this.deadline = new DeadlineTimer(this.thread, nanoTime, this::expire);
        this.batchTimer = new DeadlineTimer(this.thread, nanoTime, this::flush);
    }

    @Override
    public void stop() {
        stopped = true;
        endTerm();
        early.close().forEach(this::decline);
    }

    /**
     * Holds back new requests and expiries until {@link #resume}, or until this node stops leading. The future completes
     * on the loop thread when all replies that depend on the log have been sent, and the log has all changes.
     */
    public CompletionStage<Void> drain() {
        deadline.cancel();
        if (term != null) {
            term.prepareToStop(nowNanos());
        }
        return drain.begin();
    }

    /** Undoes one call of {@link #drain}. */
    public void resume() {
        drain.end().forEach(this::apply);
    }

    /**
     * Returns only what is committed. A follower has the holders from the applied log, and a leader also its queues.
     */
    @Override
    public LockState state() {
        return term == null ? replica : term.state();
    }

    /** Returns whether this node is the leader and has started to serve requests. */
    public boolean isLeading() {
        return term != null;
    }

    /** Returns the leader's slot as far as this node knows, or -1 if no leader is known. */
    public int leaderSlot() {
        return leaderSlot;
    }

    /** Returns the time at which this node last learned of a change of leader, including a change to no leader. */
    public long leaderSinceNanos() {
        return leaderSinceNanos;
    }

    /**
     * Returns how long requests have had to wait for this node without any commit, or 0 if it could decide one at once.
     * The value has no meaning on a follower.
     */
    public long uncommittedNanos() {
        long now = nowNanos();
        return now - Math.max(owingSinceNanos.orElse(now), leaderSinceNanos);
    }

    /** Returns how much longer nothing is granted because the log may lack grants from before a crash, or 0. */
    public long graceNanos() {
        return term == null ? 0 : term.graceNanos(nowNanos());
    }

    // ---- leadership

    /**
     * Called when this node has won an election. It starts to serve later, after applying the entries of earlier
     * leaders.
     */
    public void elected() {
        owingSinceNanos = OptionalLong.empty();
        leaderChanged(UNKNOWN_SLOT);
        early.open();
    }

    /** Called when all entries of earlier leaders have been applied and the log accepts entries from this node. */
    public void leaderReady() {
        mayLead = true;
        early.open();
        takeOver();
    }

    private void takeOver() {
        if (!mayLead || stopped) {
            return;
        }
        long mine = ++attempt;
        log.propose(new LogEntry.Takeover(slot), failure -> execute(() -> failed(mine, failure)));
    }

    /** Called when the log no longer accepts entries from this node. */
    public void notLeader() {
        mayLead = false;
        endTerm();
        leaderChanged(UNKNOWN_SLOT);
    }

    /**
     * Called with the leader's slot when the leader changes. The slot may be this node's own, or -1 if no leader is
     * known.
     */
    public void leaderChanged(int newLeaderSlot) {
        if (newLeaderSlot != leaderSlot) {
            leaderSlot = newLeaderSlot;
            leaderSinceNanos = nowNanos();
            if (newLeaderSlot != UNKNOWN_SLOT) {
                replies.leaderChanged(newLeaderSlot);
            }
        }
        if (newLeaderSlot != slot) {
            early.close().forEach(this::decline);
        }
    }

    /**
     * Handles a failed proposal. The entry may be missing from the log, and all nodes ignore a leader's entries after a
     * missing one. So this node stops serving, and then takes over again from the committed state if it is still the
     * Raft leader.
     */
    private void failed(long failedAttempt, DecisionLog.Failure failure) {
        if (failedAttempt != attempt) {
            return;
        }
        if (term != null && failure == DecisionLog.Failure.REFUSED) {
            term.takeRefused().forEach(this::didNotHappen);
        }
        endTerm();
        long mine = ++attempt;
        var _ = thread.schedule(
                () -> {
                    if (mine == attempt) {
                        takeOver();
                        flush();
                    }
                },
                RETRY_NANOS);
    }

    private void endTerm() {
        attempt++;
        LeaderTerm ended = term;
        if (ended == null) {
            return;
        }
        term = null;
        deadline.cancel();
        batchTimer.cancel();
        watchers.onStateReplaced(replica, nowNanos());
        ended.publishUnconfirmed(false, nowNanos());
        ended.inDoubt().forEach(batch -> batch.forEachReply(reply -> replies.mayHaveServed(reply.requester())));
        ended.forEachWaiting(this::decline);
        ended.notProposed().forEach(this::didNotHappen);
        drain.takeHeld().forEach(this::apply);
        inDoubt.add(ended.takeoverIndex(), ended.nextSequence(), ended.inDoubt());
        if (inDoubt.isAwaited()) {
            settleInTime();
        }
    }

    private void settleInTime() {
        long endedIndex = inDoubt.takeoverIndex();
        var _ = thread.schedule(
                () -> {
                    if (endedIndex == inDoubt.takeoverIndex()) {
                        answerIndeterminate();
                        flush();
                    }
                },
                IN_DOUBT_NANOS);
    }

    @Override
    protected NotServed notServedReason() {
        if (leaderSlot != UNKNOWN_SLOT && leaderSlot != slot) {
            return new NotServed.Moved(leaderSlot);
        }
        return stopped ? new NotServed.Stopping() : new NotServed.NoLeader();
    }

    // ---- the log

    /**
     * Called after a committed entry has been applied to this node's copy of the lock holders.
     *
     * @param index the entry's log index
     * @param counted false if {@link Replica#apply} ignored the entry
     */
    public void applied(LogEntry entry, long index, boolean counted) {
        if (!counted) {
            return;
        }
        switch (entry) {
            case LogEntry.Takeover takeover -> tookOver(takeover, index);
            case LogEntry.Upgrade _ -> {}
            case LogEntry.Decisions decisions -> applied(decisions);
        }
    }

    private final InDoubtBatches.Resolution verdict = new InDoubtBatches.Resolution() {
        @Override
        public void happened(Batch batch) {
            publishBatch(batch);
        }

        @Override
        public void happenedUntold(Batch batch) {
            batch.forEachReply(reply -> {
                if (reply instanceof Effect.Granted grant) {
                    apply(Command.ReturnGrant.of(grant));
                }
            });
        }

        @Override
        public void didNotHappen(Batch batch) {
            ClusterLoop.this.didNotHappen(batch);
        }
    };

    /**
     * Handles a takeover entry, with which a node starts to serve as leader. If this node is serving, it stops first,
     * so that the entry also settles its pending proposals as not committed.
     */
    private void tookOver(LogEntry.Takeover takeover, long index) {
        endTerm();
        inDoubt.applied(takeover, verdict);
        if (takeover.slot() == slot && mayLead) {
            beginTerm(index);
        }
    }

    /**
     * Starts serving as leader, unless a later takeover entry (with which a leader starts to serve) has already been
     * applied. That is possible because entries are applied before this loop processes their events.
     */
    private void beginTerm(long index) {
        Replica.Copy copy = replica.copy();
        if (copy.progress().takeoverIndex() != index || stopped) {
            return;
        }
        long mine = ++attempt;
        LeaderTerm begun = new LeaderTerm(
                copy,
                limits,
                floor,
                expiryRule,
                durability,
                nowNanos(),
                connections()::granteeOf,
                log,
                failure -> execute(() -> failed(mine, failure)),
                this::publishBatch);
        term = begun;
        watchers.onStateReplaced(begun.state(), nowNanos());
        leaderChanged(slot);
        untold.takeAll().forEach(this::apply);
        early.close().forEach(this::apply);
        begun.announceTakeover(nowNanos());
    }

    private void applied(LogEntry.Decisions decisions) {
        inDoubt.applied(decisions, verdict);
        if (term != null && term.takeoverIndex() == decisions.takeoverIndex()) {
            term.applied(decisions.sequence(), nowNanos());
            confirmIfNeeded(term);
        } else {
            decisions.decisions().forEach(decision -> watchers.onReplicated(decision.keys(), nowNanos()));
        }
    }

    /** Asks the replica, which learns of a later leader before this loop does. */
    private boolean isLatest(LeaderTerm own) {
        return replica.progress().takeoverIndex() == own.takeoverIndex();
    }

    private void confirmIfNeeded(LeaderTerm asking) {
        if (asking.needsConfirmation()) {
            log.confirmLeadership(
                    leads -> execute(() -> asking.publishUnconfirmed(leads && isLatest(asking), nowNanos())));
        }
    }

    /**
     * Called after a snapshot has replaced this node's lock state. The node can then no longer find out whether the
     * requests that it had proposed as leader were committed.
     */
    public void snapshotInstalled() {
        endTerm();
        answerIndeterminate();
        watchers.onStateReplaced(replica, nowNanos());
    }

    private void publishBatch(Batch batch) {
        long now = nowNanos();
        owingSinceNanos = OptionalLong.empty();
        boolean isUndisputed = batch.isEarly() || (term != null && isLatest(term));
        for (Batch.TimedEffect effect : batch.effects()) {
            if (effect.effect() instanceof Effect.Granted grant) {
                watchers.onEffect(grant, effect.atNanos());
                deliverIfFresh(grant, leaseStartNanos(grant, batch, isUndisputed), now);
            } else {
                publish(effect.effect(), effect.atNanos());
            }
        }
    }

    /**
     * Returns the earliest time from which any leader may count the lease of an applied grant, or empty if the grant
     * has ended.
     */
    private OptionalLong leaseStartNanos(Effect.Granted grant, Batch batch, boolean isUndisputed) {
        if (batch.isConfirmed()) {
            return replica.grantedNanos(grant.keys(), grant.fencingToken());
        }
        return isUndisputed
                        || replica.grantedNanos(grant.keys(), grant.fencingToken())
                                .isPresent()
                ? OptionalLong.of(batch.proposedNanos())
                : OptionalLong.empty();
    }

    private void deliverIfFresh(Effect.Granted grant, OptionalLong leaseStartNanos, long now) {
        long sendBy = leaseStartNanos.isPresent() ? sendByNanos(grant, leaseStartNanos.getAsLong()) : Long.MIN_VALUE;
        if (now <= sendBy) {
            deliver(grant, sendBy);
        } else {
            replies.notServed(grant.requester(), true, new NotServed.Indeterminate());
            apply(Command.ReturnGrant.of(grant));
        }
    }

    private void didNotHappen(Batch batch) {
        declineAll(batch, notServedReason());
    }

    private void answerIndeterminate() {
        inDoubt.abandon().forEach(batch -> declineAll(batch, new NotServed.Indeterminate()));
    }

    private void declineAll(Batch batch, NotServed why) {
        batch.forEachReply(reply -> replies.notServed(reply.requester(), isAcquire(reply), why));
    }

    private static boolean isAcquire(Effect.Reply reply) {
        return switch (reply) {
            case Effect.Granted _, Effect.TimedOut _, Effect.Busy _ -> true;
            case Effect.Released _, Effect.NotCurrent _, Effect.OtherKeySet _ -> false;
        };
    }

    // ---- connections and commands

    @Override
    public ConnectionInfo connect(HostPort remote, WireVersion wire, Credential credential, ReplySink sink) {
        ConnectionInfo connection = super.connect(remote, wire, credential, sink);
        if (leaderSlot != UNKNOWN_SLOT) {
            replies.leaderChanged(leaderSlot, connection);
        }
        return connection;
    }

    @Override
    protected void applyNext(Command command) {
        LeaderTerm current = term;
        if (current == null) {
            if (command instanceof Command.ReturnGrant grant) {
                untold.add(grant);
            } else if (!early.take(command)) {
                decline(command);
            }
        } else if (command instanceof Command.Request && drain.isFull()) {
            decline(command);
        } else if (!drain.holds(command)) {
            decide(current, command);
        }
    }

    private void decide(LeaderTerm current, Command command) {
        switch (command) {
            // The acquire was held back, and its client has left. A grant would block that client's next attempt.
            case Command.Acquire acquire
            when !connections().isOpen(acquire.requester().connection()) -> {}
            case Command.Release _ when current.isFull() -> decline(command);
            case Command.Acquire acquire when current.isOverloaded() -> refuseAtOnce(acquire);
            case Command.Acquire _,
                    Command.Release _,
                    Command.Disconnect _,
                    Command.ReturnGrant _,
                    Command.Advance _,
                    Command.Sweep _ -> {
                long now = nowNanos();
                watchers.onCommand(command, now);
                current.apply(command, now);
            }
        }
    }

    /**
     * Answers "busy" (case A5 of the specification) without going through the log. This reply reveals no lock state, so
     * even a deposed leader may send it.
     */
    private void refuseAtOnce(Command.Acquire command) {
        super.refuse(command, Effect.Limit.WAITERS);
    }

    @Override
    public void refuse(Command.Acquire command, Effect.Limit limit) {
        LeaderTerm current = term;
        if (current == null) {
            decline(command);
        } else if (current.isOverloaded() || drain.isActive()) {
            refuseAtOnce(command);
        } else {
            long now = nowNanos();
            watchers.onCommand(command, now);
            current.add(new Effect.Busy(command.requester(), command.keys(), command.owner(), limit), now);
        }
    }

    @Override
    public void flush() {
        LeaderTerm current = term;
        if (current != null && !isBroken()) {
            current.flush(nowNanos());
            batchTimer.armAt(current.flushAgainNanos());
            if (!drain.isActive()) {
                deadline.armAt(current.expiry().nextNanos());
            }
        }
        replies.flush();
        if (drain.isActive() && (term == null ? !inDoubt.isAwaited() : term.isDrained())) {
            drain.complete();
        }
        noteWhetherOwing();
    }

    private void noteWhetherOwing() {
        if (term != null && term.isIdle() && !drain.isActive()) {
            owingSinceNanos = OptionalLong.empty();
        } else if (owingSinceNanos.isEmpty()) {
            owingSinceNanos = OptionalLong.of(nowNanos());
        }
    }

    private void expire() {
        if (term != null) {
            term.expiry().takeDue(nowNanos()).ifPresent(this::apply);
        }
        flush();
    }
}
