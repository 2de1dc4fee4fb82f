package io.ticketing.server.cluster.sim;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The simulated nodes, their connections, and the faults that are injected into them. */
final class SimCluster {
    static final long LONGEST_LEASE = 3 * Agenda.SECOND;

    private final Agenda agenda;
    private final Truth truth;
    private final Flaw flaw;
    private final SimLog log;
    private final List<@Nullable SimProcess> processes = new ArrayList<>();
    private final List<byte @Nullable []> snapshots = new ArrayList<>();
    private final List<SimConnection> connections = new ArrayList<>();
    private final Set<Trouble> troubles = EnumSet.noneOf(Trouble.class);
    private boolean faultsStopped;

    SimCluster(int size, Agenda agenda, Truth truth, Flaw flaw) {
        this.agenda = agenda;
        this.truth = truth;
        this.flaw = flaw;
        this.log = new SimLog(agenda, truth, flaw, this::pump);
        for (int slot = 0; slot < size; slot++) {
            processes.add(null);
            snapshots.add(null);
            start(slot);
        }
        lead(agenda.pick(size));
        agenda.in(agenda.between(0, Agenda.SECOND), this::disturb);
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
        SimConnection connection = new SimConnection(client, node, agenda, truth);
        connections.add(connection);
        return connection;
    }

    // ---- faults

    /** Returns the kinds of fault that have actually affected a node so far. */
    Set<Trouble> troubles() {
        return Set.copyOf(troubles);
    }

    private void disturb() {
        if (faultsStopped) {
            return;
        }
        int slot = agenda.pick(size());
        switch (agenda.pick(12)) {
            case 0 -> kill(slot);
            case 1, 2 -> stop(slot);
            case 3 -> snapshots.set(slot, snapshotOf(slot));
            case 4 -> install(slot);
            case 5 -> loseTheLeader();
            case 6 -> log.stick();
            case 7, 8 -> cutFromPeers(leaderOr(slot));
            case 9 -> cutFromClients(leaderOr(slot));
            case 10 -> {
                cutFromClients(slot);
                cutFromPeers(slot);
            }
            default -> lead(slot);
        }
        agenda.in(agenda.between(20 * Agenda.MILLI, 1_500 * Agenda.MILLI), this::disturb);
    }

    private void start(int slot) {
        SimProcess process = new SimProcess(slot, agenda, log, truth, flaw);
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
        troubles.add(Trouble.KILLED);
        processes.set(slot, null);
        process.thread.kill();
        connections.stream().filter(connection -> connection.node == process).forEach(SimConnection::lost);
        if (log.leader() == process) {
            loseTheLeader();
        }
        agenda.in(agenda.between(50 * Agenda.MILLI, 3 * Agenda.SECOND), () -> startAgain(slot));
    }

    /** Returns whether there would be no majority without this process. */
    private boolean isNeeded(SimProcess process) {
        long others = alive().stream()
                .filter(other -> other != process && other.canHear() && other.canSend())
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
        troubles.add(Trouble.STOPPED);
        process.thread.stop();
        agenda.in(agenda.between(0, 4 * Agenda.SECOND), process.thread::goOn);
        agenda.in(agenda.between(300 * Agenda.MILLI, Agenda.SECOND), () -> {
            if (log.leader() == process && !process.thread.isRunning()) {
                lead(agenda.pick(size()));
            }
        });
    }

    // ---- network partitions

    private int leaderOr(int slot) {
        SimProcess leader = log.leader();
        return leader == null || agenda.chance(0.3) ? slot : leader.slot;
    }

    /** Cuts a node off from its peers, in one direction or both. */
    private void cutFromPeers(int slot) {
        SimProcess process = processes.get(slot);
        if (process == null || isNeeded(process)) {
            return;
        }
        int ways = agenda.pick(4);
        if (ways != 0) {
            process.cutHearing();
        }
        if (ways != 1) {
            process.cutSending();
        }
        agenda.in(howLong(), process::heal);
        agenda.in(agenda.between(300 * Agenda.MILLI, 1_500 * Agenda.MILLI), () -> {
            if (log.leader() == process && !process.isReached()) {
                troubles.add(process.canHear() ? Trouble.LEADER_UNHEARD : Trouble.LEADER_DEAF);
                leadAnother();
            }
        });
    }

    /** Changes the leader. A leader that hears from no majority steps down, and one that no node hears is replaced. */
    private void leadAnother() {
        if (agenda.chance(0.3)) {
            loseTheLeader();
        } else {
            lead(agenda.pick(size()));
        }
    }

    private void cutFromClients(int slot) {
        SimProcess process = processes.get(slot);
        if (process == null) {
            return;
        }
        troubles.add(log.leader() == process ? Trouble.LEADER_WITHOUT_CLIENTS : Trouble.FOLLOWER_WITHOUT_CLIENTS);
        int ways = agenda.pick(4);
        if (ways != 0) {
            process.fromClients.cut();
        }
        if (ways != 1) {
            process.toClients.cut();
        }
        agenda.in(howLong(), process::heal);
    }

    /**
     * Returns a random fault duration, which sometimes exceeds the time that a client waits for an in-doubt request.
     */
    private long howLong() {
        return agenda.chance(0.1)
                ? agenda.between(10 * Agenda.SECOND, 15 * Agenda.SECOND)
                : agenda.between(100 * Agenda.MILLI, 5 * Agenda.SECOND);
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
                troubles.add(Trouble.GIVEN_A_SNAPSHOT);
                behind.install(other.snapshot());
                return;
            }
        }
    }

    private void loseTheLeader() {
        log.lead(null);
        alive().forEach(process -> process.hear(-1));
        agenda.in(agenda.between(100 * Agenda.MILLI, Agenda.SECOND), () -> {
            if (log.leader() == null) {
                lead(agenda.pick(size()));
            }
        });
    }

    /** Makes this node the leader, or else the next node that is able to lead. */
    private void lead(int slot) {
        for (int i = 0; i < size(); i++) {
            SimProcess next = processes.get((slot + i) % size());
            if (next != null && next.isReached()) {
                log.lead(next);
                alive().forEach(process -> process.hear(next.slot));
                return;
            }
        }
        agenda.in(100 * Agenda.MILLI, () -> lead(slot));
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
        truth.nobodyHolds();
        for (SimProcess process : alive()) {
            Truth.require(
                    process.applied() == log.lastIndex(),
                    "A node applies all: " + process.applied() + " of " + log.lastIndex());
            truth.isTold(process.copy());
        }
    }
}
