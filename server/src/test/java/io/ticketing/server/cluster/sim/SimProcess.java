package io.ticketing.server.cluster.sim;

import io.ticketing.server.cluster.ClusterLoop;
import io.ticketing.server.cluster.DecisionLog;
import io.ticketing.server.cluster.TokenFloor;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.replica.EntryCodec;
import io.ticketing.server.replica.GrantTimes;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.Replica;
import io.ticketing.server.replica.SharedGrantees;
import io.ticketing.server.replica.SnapshotCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One simulated process of a node, from start to death. It contains the server's real request loop and replicated lock
 * state, and applies the simulated log to them.
 */
final class SimProcess {
    private static final LockLimits LIMITS = new LockLimits(2, 6, 100, 100, 100);

    final int slot;
    final SimThread thread;
    final ClusterLoop loop;
    final SimLink fromClients = new SimLink();
    final SimLink toClients = new SimLink();
    /** Carries the messages from other nodes, except for log entries, which are held back separately. */
    private final SimLink fromPeers = new SimLink();

    private final SimLink toPeers = new SimLink();

    private final SimScheduler scheduler;
    private final SimLog log;
    private final CommittedLogModel model;
    private final Flaw flaw;
    private final Supplier<List<SimProcess>> nodes;
    private final Replica replica = new Replica();
    private final FifoDelivery raftEvents;
    private boolean pumping;
    private boolean leads;
    private long receivesUpTo = Long.MAX_VALUE;
    /**
     * The last log index that this node applies before it learns that it was deposed. Sometimes the simulation lets it
     * apply later entries first.
     */
    private long knowsUpTo = Long.MAX_VALUE;

    private long readyAt = Long.MAX_VALUE;
    private boolean electedReported;
    private boolean readyReported;

    SimProcess(
            int slot,
            SimScheduler scheduler,
            SimLog log,
            CommittedLogModel model,
            Flaw flaw,
            Supplier<List<SimProcess>> nodes) {
        this.nodes = nodes;
        this.slot = slot;
        this.scheduler = scheduler;
        this.log = log;
        this.model = model;
        this.flaw = flaw;
        this.thread = new SimThread(scheduler, flaw == Flaw.CLOCKS_RACE && slot % 2 == 0);
        this.raftEvents = new FifoDelivery(scheduler);
        this.loop = new ClusterLoop(LIMITS, TokenFloor.NONE, slot, replica, new Log(), thread, thread);
        loop.watch(new ReferenceModelWatcher(LIMITS, thread));
    }

    long applied() {
        return replica.progress().appliedIndex();
    }

    Replica.Copy copy() {
        return replica.copy();
    }

    // ---- the network

    /** Blocks messages from the other nodes. The node gets the entries that they commit after the network heals. */
    void cutIncoming() {
        fromPeers.cut();
        receivesUpTo = Math.min(receivesUpTo, log.lastIndex());
        if (log.leader() == this) {
            log.dropRepliesToLeader();
        }
    }

    /** Blocks messages to the other nodes. */
    void cutOutgoing() {
        toPeers.cut();
        if (log.leader() == this) {
            log.dropMessagesFromLeader();
        }
    }

    boolean canReceive() {
        return fromPeers.isOpen();
    }

    boolean canSend() {
        return toPeers.isOpen();
    }

    /** Returns whether the process is running and can communicate in both directions. */
    boolean isReached() {
        return thread.isRunning() && canReceive() && canSend();
    }

    void heal() {
        toPeers.heal();
        receivesUpTo = Long.MAX_VALUE;
        fromPeers.heal();
        fromClients.heal();
        toClients.heal();
        pump();
    }

    // ---- the log

    private final class Log implements DecisionLog {
        @Override
        public void propose(LogEntry entry, Consumer<Failure> failed) {
            SimProcess.this.propose(entry, failed);
        }

        @Override
        public void confirmLeadership(Consumer<Boolean> answer) {
            boolean stillLeads = log.leader() == SimProcess.this && isReached();
            if (stillLeads) {
                nodes.get().forEach(SimProcess.this::learnGrantTimesFrom);
            }
            thread.later(scheduler.between(0, 300 * SimScheduler.MILLI), () -> answer.accept(stillLeads));
        }
    }

    private void learnGrantTimesFrom(SimProcess other) {
        long otherNanos = other.thread.getAsLong();
        byte[] ages = GrantTimes.of(other.copy().holders(), otherNanos).toAges(otherNanos);
        replica.mergeGrantTimes(GrantTimes.ofAges(ByteBuffer.wrap(ages), thread.getAsLong()), thread.getAsLong());
    }

    private void propose(LogEntry entry, Consumer<DecisionLog.Failure> failed) {
        if (flaw == Flaw.ANSWERS_BEFORE_COMMIT && entry instanceof LogEntry.Decisions) {
            log.propose(this, entry, _ -> failed.accept(DecisionLog.Failure.IN_DOUBT));
            loop.execute(() -> loop.applied(entry, 0, true));
        } else {
            log.propose(this, entry, failed);
        }
    }

    private long canApplyUpTo() {
        return Math.min(log.lastIndex(), Math.min(knowsUpTo, receivesUpTo));
    }

    /** Applies the committed entries one by one, each after a short delay. */
    void pump() {
        if (!pumping && applied() < canApplyUpTo()) {
            pumping = true;
            thread.later(applyDelay(), () -> {
                pumping = false;
                applyNext();
                pump();
            });
        }
    }

    private long applyDelay() {
        if (log.lastIndex() - applied() > 4) {
            return 20 * SimScheduler.MICRO;
        }
        return scheduler.chance(0.03)
                ? scheduler.between(0, 500 * SimScheduler.MILLI)
                : scheduler.between(0, 2 * SimScheduler.MILLI);
    }

    private void applyNext() {
        long index = applied() + 1;
        if (index > canApplyUpTo()) {
            return;
        }
        LogEntry entry = throughBytes(log.entry(index));
        boolean counted = replica.apply(entry, index, thread.getAsLong());
        model.checksum(replica.indexedChecksum());
        if (flaw != Flaw.ANSWERS_BEFORE_COMMIT || entry instanceof LogEntry.Takeover) {
            loop.execute(() -> loop.applied(entry, index, counted));
        }
        reportReady();
    }

    private static LogEntry throughBytes(LogEntry entry) {
        try {
            return EntryCodec.decode(EntryCodec.encode(entry), new SharedGrantees());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    byte[] snapshot() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            SnapshotCodec.write(replica.copy(), bytes);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteArray();
    }

    /** Loads a snapshot at startup. */
    void load(byte[] snapshot) {
        try {
            replica.load(SnapshotCodec.read(new ByteArrayInputStream(snapshot), thread.getAsLong()));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        model.checksum(replica.indexedChecksum());
    }

    /** Installs a snapshot from another node, as a follower that is far behind does. */
    void install(byte[] snapshot) {
        load(snapshot);
        loop.execute(loop::snapshotInstalled);
    }

    // ---- leadership

    void elected(long index) {
        if (knowsUpTo != Long.MAX_VALUE) {
            learnDeposed();
        }
        leads = true;
        readyAt = index;
        thread.later(0, this::reportElected);
        thread.later(0, this::reportReady);
    }

    private void reportElected() {
        electedReported = true;
        loop.execute(loop::elected);
    }

    private void reportReady() {
        if (leads && !readyReported && applied() >= readyAt) {
            readyReported = true;
            loop.execute(loop::leaderReady);
        }
    }

    void deposed(long index) {
        leads = false;
        readyAt = Long.MAX_VALUE;
        knowsUpTo = scheduler.chance(0.1) ? Long.MAX_VALUE - 1 : index;
        thread.later(scheduler.between(0, 2 * SimScheduler.SECOND), this::learnDeposed);
    }

    private void learnDeposed() {
        if (knowsUpTo == Long.MAX_VALUE) {
            return;
        }
        knowsUpTo = Long.MAX_VALUE;
        if (readyReported) {
            readyReported = false;
            loop.execute(loop::notLeader);
        } else if (electedReported) {
            loop.execute(() -> loop.leaderChanged(-1));
        }
        electedReported = false;
        pump();
    }

    /** Tells the process who the leader is. The leader itself already knows. */
    void notifyOfLeader(int leaderSlot) {
        raftEvents.in(
                scheduler.between(0, 300 * SimScheduler.MILLI),
                () -> fromPeers.pass(() -> thread.later(0, () -> {
                    if (!readyReported && leaderSlot != slot) {
                        electedReported = false;
                        loop.execute(() -> loop.leaderChanged(leaderSlot));
                    }
                })));
    }
}
