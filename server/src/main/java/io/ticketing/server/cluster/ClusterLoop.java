package io.ticketing.server.cluster;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.LockState;
import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.DeadlineTimer;
import io.ticketing.server.loop.LockService;
import io.ticketing.server.loop.LoopThread;
import io.ticketing.server.loop.NotServed;
import io.ticketing.server.loop.ReplySink;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.Replica;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A node of a cluster. While it leads it decides and answers; otherwise it says who leads.
 *
 * <p>It learns of its part by {@link #elected}, {@link #leaderReady}, {@link #notLeader}, {@link #leaderIs}, and of the log by {@link #applied}
 * and {@link #replaced}. Made ready by the log, it proposes a take-over, and leads when that has been applied: then the
 * replica holds all that any earlier leader decided, and nothing else of theirs can follow.
 *
 * <p><b>When leadership is lost</b>, what was decided and not proposed, and who waits, is told to ask elsewhere. What was
 * proposed is in doubt; the log tells in a moment whether it happened, and until then its clients wait, for ten seconds at
 * most. So a client hears "indeterminate" only from a node that is cut off from the others.
 */
public final class ClusterLoop extends LockService {
    /** How long a client may wait to hear whether its request happened. */
    static final long IN_DOUBT_NANOS = 10_000_000_000L;
    /** How soon a take-over that failed is tried again, if this node still leads. */
    static final long RETRY_NANOS = 50_000_000L;

    private static final int UNKNOWN_SLOT = -1;

    private final LockLimits limits;
    private final TokenFloor floor;
    private final ExpiryRule expiryRule;
    private final int slot;
    private final Replica replica;
    private final DecisionLog log;

    private final DeadlineTimer deadline;
    private final DeadlineTimer batchTimer;
    private final InDoubtBatches inDoubt = new InDoubtBatches();
    private final EarlyCommands early = new EarlyCommands();
    private @Nullable LeaderTerm term;
    private int leaderSlot = UNKNOWN_SLOT;
    private boolean mayLead;
    private boolean stopped;
    private long leaderSinceNanos;
    /** Tells a take-over or leader term that has ended from the one that stands. */
    private long attempt;

    /**
     * A follower.
     *
     * @param slot this node's
     * @param replica kept up to date by whoever tells {@link #applied}, before it does
     * @param nanoTime a clock that never goes back
     */
    public ClusterLoop(
            LockLimits limits,
            TokenFloor floor,
            int slot,
            Replica replica,
            DecisionLog log,
            LoopThread thread,
            LongSupplier nanoTime) {
        this(limits, floor, ExpiryRule.AT_ONCE, slot, replica, log, thread, nanoTime);
    }

    /** The same with a choice of the expiry rule, since a single server with a data directory runs this loop too. */
    public ClusterLoop(
            LockLimits limits,
            TokenFloor floor,
            ExpiryRule expiryRule,
            int slot,
            Replica replica,
            DecisionLog log,
            LoopThread thread,
            LongSupplier nanoTime) {
        super(thread, nanoTime);
        this.expiryRule = expiryRule;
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

    /** The leader's own table, a moment ahead of the log; at a follower the replica, which has no queues. */
    @Override
    public LockState state() {
        return term == null ? replica : term.table();
    }

    /** Whether this node decides. */
    public boolean isLeading() {
        return term != null;
    }

    /** The node that leads as far as this one knows, or -1. */
    public int leaderSlot() {
        return leaderSlot;
    }

    /** When it learnt that. */
    public long leaderSinceNanos() {
        return leaderSinceNanos;
    }

    // ---- leadership

    /** The others chose this node. It is to lead in a moment, when it has applied what earlier leaders decided. */
    public void elected() {
        leaderIs(UNKNOWN_SLOT);
        early.open();
    }

    /** All entries of earlier leaders are applied, and the log would take ours. */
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

    /** The log will not take entries of ours any more. */
    public void notLeader() {
        mayLead = false;
        endTerm();
        leaderIs(UNKNOWN_SLOT);
    }

    /** Another node leads, this one, or with -1 none. */
    public void leaderIs(int newLeaderSlot) {
        if (newLeaderSlot != leaderSlot) {
            leaderSlot = newLeaderSlot;
            leaderSinceNanos = nowNanos();
            if (newLeaderSlot != UNKNOWN_SLOT) {
                replies.leaderIs(newLeaderSlot);
            }
        }
        if (newLeaderSlot != slot) {
            early.close().forEach(this::decline);
        }
    }

    /** An entry of this attempt may be missing from the log, so nothing after it counts: begin anew if we still may. */
    private void failed(long failedAttempt, DecisionLog.Failure failure) {
        if (failedAttempt != attempt) {
            return;
        }
        if (term != null && failure == DecisionLog.Failure.REFUSED) {
            didNotHappen(term.takeRefused());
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
        ended.inDoubt().forEach(batch -> forEachReply(batch, reply -> replies.mayHaveServed(reply.requester())));
        ended.table().forEachWaiting(this::decline);
        ended.notProposed().forEach(this::didNotHappen);
        inDoubt.add(ended.takeoverIndex(), ended.nextSequence(), ended.inDoubt());
        if (!inDoubt.isEmpty()) {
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
    protected NotServed whyNotServed() {
        if (leaderSlot != UNKNOWN_SLOT && leaderSlot != slot) {
            return new NotServed.Moved(leaderSlot);
        }
        return stopped ? new NotServed.Stopping() : new NotServed.NoLeader();
    }

    // ---- the log

    /**
     * This node has applied an entry to the replica.
     *
     * @param index its place in the log
     * @param counted what {@link Replica#apply} said
     */
    public void applied(LogEntry entry, long index, boolean counted) {
        if (!counted) {
            return;
        }
        switch (entry) {
            case LogEntry.Takeover takeover -> tookOver(takeover, index);
            case LogEntry.Decisions decisions -> applied(decisions);
        }
    }

    private final InDoubtBatches.Resolution verdict = new InDoubtBatches.Resolution() {
        @Override
        public void happened(Batch batch) {
            publishBatch(batch);
        }

        @Override
        public void didNotHappen(Batch batch) {
            ClusterLoop.this.didNotHappen(batch);
        }
    };

    /** Ends the leader term of before first, if nobody else has: what it has on its way is settled by this as well. */
    private void tookOver(LogEntry.Takeover takeover, long index) {
        endTerm();
        inDoubt.applied(takeover, verdict);
        if (takeover.slot() == slot && mayLead) {
            beginTerm(index);
        }
    }

    /** The replica may be ahead of what this loop was told; if another leader's take-over is in it, ours is over. */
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
                log,
                failure -> execute(() -> failed(mine, failure)),
                this::publishBatch);
        term = begun;
        watchers.onStateReplaced(begun.table(), nowNanos());
        leaderIs(slot);
        early.close().forEach(this::apply);
        begun.spreadTakeover(nowNanos());
    }

    private void applied(LogEntry.Decisions decisions) {
        inDoubt.applied(decisions, verdict);
        if (term != null && term.takeoverIndex() == decisions.takeoverIndex()) {
            term.applied(decisions.sequence(), nowNanos());
        } else {
            decisions.decisions().forEach(decision -> watchers.onReplicated(decision.keys(), nowNanos()));
        }
    }

    /** A snapshot has replaced the replica: what was in doubt stays unknown. */
    public void replaced() {
        endTerm();
        answerIndeterminate();
        watchers.onStateReplaced(replica, nowNanos());
    }

    private void publishBatch(Batch batch) {
        for (Batch.Happened happened : batch.effects()) {
            publish(happened.effect(), happened.atNanos());
        }
    }

    private void didNotHappen(Batch batch) {
        tellAll(batch, whyNotServed());
    }

    private void answerIndeterminate() {
        inDoubt.takeAll().forEach(batch -> tellAll(batch, new NotServed.Indeterminate()));
    }

    private void tellAll(Batch batch, NotServed why) {
        forEachReply(batch, reply -> replies.notServed(reply.requester(), isAcquire(reply), why));
    }

    private static void forEachReply(Batch batch, Consumer<Effect.Reply> action) {
        for (Batch.Happened happened : batch.effects()) {
            if (happened.effect() instanceof Effect.Reply reply) {
                action.accept(reply);
            }
        }
    }

    private static boolean isAcquire(Effect.Reply reply) {
        return switch (reply) {
            case Effect.Granted _, Effect.TimedOut _, Effect.Busy _ -> true;
            case Effect.Released _, Effect.NotCurrent _, Effect.OtherKeySet _ -> false;
        };
    }

    // ---- connections and commands

    @Override
    public ConnectionInfo connect(HostPort remote, WireVersion wire, ReplySink sink) {
        ConnectionInfo connection = super.connect(remote, wire, sink);
        if (leaderSlot != UNKNOWN_SLOT) {
            replies.leaderIs(leaderSlot, connection);
        }
        return connection;
    }

    @Override
    protected void applyNext(Command command) {
        LeaderTerm current = term;
        if (current == null) {
            if (!early.take(command)) {
                decline(command);
            }
            return;
        }
        switch (command) {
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

    /** Row A5. It tells nothing of the state, so a leader that was deposed may say it as well. */
    private void refuseAtOnce(Command.Acquire command) {
        super.refuse(command, Effect.Limit.WAITERS);
    }

    @Override
    public void refuse(Command.Acquire command, Effect.Limit limit) {
        LeaderTerm current = term;
        if (current == null) {
            decline(command);
        } else if (current.isOverloaded()) {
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
            deadline.armAt(current.expiry().nextNanos());
        }
        replies.flush();
    }

    private void expire() {
        if (term != null) {
            term.expiry().takeDue(nowNanos()).ifPresent(this::apply);
        }
        flush();
    }
}
