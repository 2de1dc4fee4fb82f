package io.ticketing.server.cluster.sim;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The simulated nodes, their connections, and the faults that are injected into them. */
final class SimCluster {
    static final long MAX_LEASE = 3 * SimScheduler.SECOND;

    private final SimScheduler scheduler;
    private final CommittedLogModel model;
    private final Flaw flaw;
    private final SimLog log;
    private final List<@Nullable SimProcess> processes = new ArrayList<>();
    private final List<byte @Nullable []> snapshots = new ArrayList<>();
    private final List<SimConnection> connections = new ArrayList<>();
    private final Set<SimFault> injectedFaults = EnumSet.noneOf(SimFault.class);
    private boolean faultsStopped;

    SimCluster(int size, SimScheduler scheduler, CommittedLogModel model, Flaw flaw) {
        this.scheduler = scheduler;
        this.model = model;
        this.flaw = flaw;
        this.log = new SimLog(scheduler, model, flaw, this::pump);
        for (int slot = 0; slot < size; slot++) {
            processes.add(null);
            snapshots.add(null);
            start(slot);
        }
        lead(scheduler.pick(size));
        scheduler.in(scheduler.between(0, SimScheduler.SECOND), this::disturb);
    }

    int size() {
        return processes.size();
    }

    private void pump() {
        alive().forEach(SimProcess::pump);
    }

    private List<SimProcess> alive() {
        List<SimProcess> alive = new ArrayList<>();
        for (SimProcess process : processes) {
            if (process != null) {
                alive.add(process);
            }
        }
        return alive;
    }

    /** Opens a connection, or returns null if the node is down. */
    @Nullable
    SimConnection connect(int slot, SimClient client) {
        SimProcess node = processes.get(slot);
        if (node == null) {
            return null;
        }
        SimConnection connection = new SimConnection(client, node, scheduler, model);
        connections.add(connection);
        return connection;
    }

    // ---- faults

    /** Returns the kinds of fault that have actually affected a node so far. */
    Set<SimFault> injectedFaults() {
        return Set.copyOf(injectedFaults);
    }

    private void disturb() {
        if (faultsStopped) {
            return;
        }
        int slot = scheduler.pick(size());
        switch (scheduler.pick(12)) {
            case 0 -> kill(slot);
            case 1, 2 -> stop(slot);
            case 3 -> snapshots.set(slot, snapshotOf(slot));
            case 4 -> install(slot);
            case 5 -> loseTheLeader();
            case 6 -> log.dropRepliesToLeader();
            case 7, 8 -> cutFromPeers(leaderOr(slot));
            case 9 -> cutFromClients(leaderOr(slot));
            case 10 -> {
                cutFromClients(slot);
                cutFromPeers(slot);
            }
            default -> lead(slot);
        }
        scheduler.in(scheduler.between(20 * SimScheduler.MILLI, 1_500 * SimScheduler.MILLI), this::disturb);
    }

    private void start(int slot) {
        SimProcess process = new SimProcess(slot, scheduler, log, model, flaw, this::alive);
        processes.set(slot, process);
        byte[] snapshot = snapshots.get(slot);
        if (snapshot != null) {
            process.load(snapshot);
        }
        process.pump();
    }

    private void kill(int slot) {
        SimProcess process = processes.get(slot);
        if (process == null || isNeeded(process)) {
            return;
        }
        injectedFaults.add(SimFault.KILLED);
        processes.set(slot, null);
        process.thread.kill();
        connections.stream().filter(connection -> connection.node == process).forEach(SimConnection::lost);
        if (log.leader() == process) {
            loseTheLeader();
        }
        scheduler.in(scheduler.between(50 * SimScheduler.MILLI, 3 * SimScheduler.SECOND), () -> startAgain(slot));
    }

    /** Returns whether there would be no majority without this process. */
    private boolean isNeeded(SimProcess process) {
        long others = alive().stream()
                .filter(other -> other != process && other.canReceive() && other.canSend())
                .count();
        return others * 2 <= size();
    }

    private void startAgain(int slot) {
        if (processes.get(slot) == null) {
            start(slot);
        }
    }

    /** Pauses a process. A paused leader is deposed if it is still paused when the others time out. */
    private void stop(int slot) {
        SimProcess process = processes.get(slot);
        if (process == null) {
            return;
        }
        injectedFaults.add(SimFault.STOPPED);
        process.thread.stop();
        scheduler.in(scheduler.between(0, 4 * SimScheduler.SECOND), process.thread::goOn);
        scheduler.in(scheduler.between(300 * SimScheduler.MILLI, SimScheduler.SECOND), () -> {
            if (log.leader() == process && !process.thread.isRunning()) {
                lead(scheduler.pick(size()));
            }
        });
    }

    // ---- network partitions

    private int leaderOr(int slot) {
        SimProcess leader = log.leader();
        return leader == null || scheduler.chance(0.3) ? slot : leader.slot;
    }

    /** Cuts a node off from its peers, in one direction or both. */
    private void cutFromPeers(int slot) {
        SimProcess process = processes.get(slot);
        if (process == null || isNeeded(process)) {
            return;
        }
        int ways = scheduler.pick(4);
        if (ways != 0) {
            process.cutIncoming();
        }
        if (ways != 1) {
            process.cutOutgoing();
        }
        scheduler.in(howLong(), process::heal);
        scheduler.in(scheduler.between(300 * SimScheduler.MILLI, 1_500 * SimScheduler.MILLI), () -> {
            if (log.leader() == process && !process.isReached()) {
                injectedFaults.add(process.canReceive() ? SimFault.LEADER_UNHEARD : SimFault.LEADER_DEAF);
                leadAnother();
            }
        });
    }

    /** Changes the leader. A leader that hears from no majority steps down, and one that no node hears is replaced. */
    private void leadAnother() {
        if (scheduler.chance(0.3)) {
            loseTheLeader();
        } else {
            lead(scheduler.pick(size()));
        }
    }

    private void cutFromClients(int slot) {
        SimProcess process = processes.get(slot);
        if (process == null) {
            return;
        }
        injectedFaults.add(
                log.leader() == process ? SimFault.LEADER_WITHOUT_CLIENTS : SimFault.FOLLOWER_WITHOUT_CLIENTS);
        int ways = scheduler.pick(4);
        if (ways != 0) {
            process.fromClients.cut();
        }
        if (ways != 1) {
            process.toClients.cut();
        }
        scheduler.in(howLong(), process::heal);
    }

    /**
     * Returns a random fault duration, which sometimes exceeds the time that a former leader waits to learn whether a
     * client's request was committed.
     */
    private long howLong() {
        return scheduler.chance(0.1)
                ? scheduler.between(10 * SimScheduler.SECOND, 15 * SimScheduler.SECOND)
                : scheduler.between(100 * SimScheduler.MILLI, 5 * SimScheduler.SECOND);
    }

    private byte @Nullable [] snapshotOf(int slot) {
        SimProcess process = processes.get(slot);
        return process == null ? null : process.snapshot();
    }

    /** Installs the snapshot of a more up-to-date node on a follower. */
    private void install(int slot) {
        SimProcess behind = processes.get(slot);
        if (behind == null || behind == log.leader() || !behind.isReached()) {
            return;
        }
        for (SimProcess other : alive()) {
            if (other.isReached() && other.applied() > behind.applied()) {
                injectedFaults.add(SimFault.GIVEN_A_SNAPSHOT);
                behind.install(other.snapshot());
                return;
            }
        }
    }

    private void loseTheLeader() {
        log.lead(null);
        alive().forEach(process -> process.notifyOfLeader(-1));
        scheduler.in(scheduler.between(100 * SimScheduler.MILLI, SimScheduler.SECOND), () -> {
            if (log.leader() == null) {
                lead(scheduler.pick(size()));
            }
        });
    }

    /** Makes this node the leader, or else the next node that is able to lead. */
    private void lead(int slot) {
        for (int i = 0; i < size(); i++) {
            SimProcess next = processes.get((slot + i) % size());
            if (next != null && next.isReached()) {
                log.lead(next);
                alive().forEach(process -> process.notifyOfLeader(next.slot));
                return;
            }
        }
        scheduler.in(100 * SimScheduler.MILLI, () -> lead(slot));
    }

    // ---- the end of a run

    /** Stops injecting faults and repairs the existing ones. */
    void stopFaults() {
        faultsStopped = true;
        for (int slot = 0; slot < size(); slot++) {
            startAgain(slot);
        }
        alive().forEach(process -> process.thread.goOn());
        lead(0);
    }

    /** Asserts the state that must hold long after the last fault and the last request. */
    void isSettled() {
        model.nobodyHolds();
        for (SimProcess process : alive()) {
            CommittedLogModel.require(
                    process.applied() == log.lastIndex(),
                    "A node applies all: " + process.applied() + " of " + log.lastIndex());
            model.checkReplica(process.copy());
        }
    }
}
