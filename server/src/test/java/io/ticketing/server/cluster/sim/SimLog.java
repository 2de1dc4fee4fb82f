package io.ticketing.server.cluster.sim;

import io.ticketing.server.cluster.DecisionLog;
import io.ticketing.server.replica.LogEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A minimal model of a replicated log, with one committed sequence. The current leader's proposals are appended or
 * dropped, and are committed in order a little later. When the leader changes, a prefix of the appended entries is
 * still committed and the rest is lost, except that an occasional entry arrives late. The proposer is always told of a
 * lost entry, and sometimes gets a failure for an entry that was not lost.
 */
final class SimLog {
    private final SimScheduler scheduler;
    private final CommittedLogModel model;
    private final Flaw flaw;
    private final List<LogEntry> committed = new ArrayList<>();
    private final ArrayDeque<Appended> appended = new ArrayDeque<>();
    private final Runnable onCommit;
    private @Nullable SimProcess leader;
    private FifoDelivery commits;
    private boolean stuck;
    private boolean dropsLeaderMessages;

    /**
     * An entry that has been appended but not committed.
     *
     * @param isHeard whether the entry reached the other nodes, which may then keep it
     */
    private record Appended(LogEntry entry, Runnable failed, boolean isHeard) {}

    /**
     * Creates an empty log.
     *
     * @param onCommit called after each commit
     */
    SimLog(SimScheduler scheduler, CommittedLogModel model, Flaw flaw, Runnable onCommit) {
        this.scheduler = scheduler;
        this.model = model;
        this.flaw = flaw;
        this.onCommit = onCommit;
        this.commits = new FifoDelivery(scheduler);
    }

    long lastIndex() {
        return committed.size();
    }

    LogEntry entry(long index) {
        return committed.get((int) index - 1);
    }

    @Nullable
    SimProcess leader() {
        return leader;
    }

    void propose(SimProcess from, LogEntry entry, Consumer<DecisionLog.Failure> failed) {
        if (from == leader && scheduler.chance(0.02)) {
            fail(() -> failed.accept(DecisionLog.Failure.REFUSED));
            return;
        }
        Runnable inDoubt = () -> failed.accept(DecisionLog.Failure.IN_DOUBT);
        if (from != leader) {
            fail(inDoubt);
            comeLate(from, entry);
            return;
        }
        appended.add(new Appended(entry, inDoubt, !dropsLeaderMessages));
        if (scheduler.chance(0.03)) {
            fail(inDoubt);
        }
        SimProcess by = from;
        commits.in(delay(), () -> commitNext(by));
    }

    /** Sometimes commits an old leader's entry late. The nodes must ignore such an entry when they apply it. */
    private void comeLate(SimProcess from, LogEntry entry) {
        if (from.canSend() && entry instanceof LogEntry.Decisions && scheduler.chance(0.2)) {
            scheduler.in(scheduler.between(0, SimScheduler.SECOND), () -> commit(entry));
        }
    }

    private long delay() {
        return scheduler.chance(0.02)
                ? scheduler.between(0, 300 * SimScheduler.MILLI)
                : scheduler.between(0, 4 * SimScheduler.MILLI);
    }

    private void fail(Runnable failed) {
        scheduler.in(scheduler.between(0, 200 * SimScheduler.MILLI), failed);
    }

    private void commitNext(SimProcess by) {
        if (by == leader && !stuck && !appended.isEmpty()) {
            commit(appended.remove().entry());
        }
    }

    private void commit(LogEntry entry) {
        committed.add(entry);
        model.committed(entry, committed.size());
        onCommit.run();
    }

    /**
     * Stops replies to the leader. Nothing is committed until the next leader, but the other nodes may keep the
     * entries.
     */
    void dropRepliesToLeader() {
        stuck = true;
    }

    /** Stops the leader's messages, so that everything it appends from now on is lost. */
    void dropMessagesFromLeader() {
        stuck = true;
        dropsLeaderMessages = true;
    }

    /** Changes the leader to another process, to the same one again, or to none. */
    void lead(@Nullable SimProcess next) {
        SimProcess before = leader;
        int heard = (int) appended.stream().filter(Appended::isHeard).count();
        int survivors = heard == 0 ? 0 : scheduler.pick(heard + 1);
        for (int i = 0; i < survivors; i++) {
            Appended survivor = appended.remove();
            commit(survivor.entry());
            if (scheduler.chance(0.5)) {
                fail(survivor.failed());
            }
        }
        appended.forEach(lost -> fail(lost.failed()));
        appended.clear();
        commits = new FifoDelivery(scheduler);
        stuck = false;
        dropsLeaderMessages = false;
        leader = next;
        if (before != null) {
            before.deposed(committed.size());
        }
        if (next != null) {
            if (flaw == Flaw.ELECTS_WHO_LACKS_ENTRIES) {
                forgetWhatIsUnknownTo(next);
            }
            next.elected(committed.size());
        }
    }

    private void forgetWhatIsUnknownTo(SimProcess next) {
        while (committed.size() > next.applied()) {
            committed.removeLast();
        }
    }
}
