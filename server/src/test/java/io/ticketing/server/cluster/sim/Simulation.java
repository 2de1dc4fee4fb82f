package io.ticketing.server.cluster.sim;

import io.ticketing.history.BoundedHistory;
import io.ticketing.history.HistoryChecker;
import io.ticketing.history.HistoryRecorder;
import io.ticketing.history.OperationText;
import io.ticketing.history.Verdict;
import io.ticketing.history.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One simulation run: a cluster and its clients go through a few seconds of faults and then recover. The seed
 * determines everything.
 */
final class Simulation {
    private static final long FAULT_PHASE = 8 * SimScheduler.SECOND;
    /**
     * The length of the fault-free phase at the end of a run. It is longer than any wait or lease, and than the time
     * that a former leader waits for the outcome of its proposals.
     */
    private static final long RECOVERY = 40 * SimScheduler.SECOND;
    /** The tolerance for clock drift. Each node's clock is off by at most 1 in 2,000, and two clocks are involved. */
    private static final long SLACK = SimCluster.MAX_LEASE / 1_000;

    private final SimScheduler scheduler;
    private final CommittedLogModel model;
    private final SimCluster cluster;
    private final List<SimClient> clients = new ArrayList<>();
    private final BoundedHistory history = new BoundedHistory(10_000);

    Simulation(long seed) {
        this(seed, Flaw.NONE);
    }

    Simulation(long seed, Retries retries) {
        this(seed, Flaw.NONE, retries);
    }

    /**
     * Creates a run with a deliberate bug that must be detected from the clients' recorded requests and replies alone.
     */
    Simulation(long seed, Flaw flaw) {
        this(seed, flaw, Retries.NONE);
    }

    private Simulation(long seed, Flaw flaw, Retries retries) {
        scheduler = new SimScheduler(seed);
        model = new CommittedLogModel(flaw != Flaw.NONE);
        cluster = new SimCluster(scheduler.chance(0.3) ? 5 : 3, scheduler, model, flaw);
        HistoryRecorder recorder = new HistoryRecorder(scheduler::now, history);
        int number = 2 + scheduler.pick(5);
        for (int i = 1; i <= number; i++) {
            clients.add(new SimClient(i, 20, retries, cluster, scheduler, recorder));
        }
    }

    /** Runs the simulation, and throws an {@link AssertionError} if an invariant is violated. */
    BoundedHistory run() {
        scheduler.runUntil(FAULT_PHASE);
        cluster.stopFaults();
        scheduler.runUntil(FAULT_PHASE + RECOVERY);
        clients.forEach(SimClient::isAnswered);
        cluster.isSettled();
        checkHistory();
        return history;
    }

    /** Returns how many retries were granted by replacing their client's earlier grant. */
    int reclaimCount() {
        return model.reclaimCount();
    }

    /** Returns the kinds of fault that affected the nodes. */
    Set<SimFault> injectedFaults() {
        return cluster.injectedFaults();
    }

    /**
     * Runs a simulation that has a deliberate bug, and returns the checker's verdict on the clients' requests and
     * replies. The run may end early if a node detects the bug itself.
     */
    Verdict verdictOfClients() {
        try {
            scheduler.runUntil(FAULT_PHASE);
        } catch (IllegalStateException broken) {
            // The requests that were answered so far are still a valid history to check.
        }
        return verdict();
    }

    private Verdict verdict() {
        return new HistoryChecker(SLACK, 1_000_000).check(history.history());
    }

    private void checkHistory() {
        Verdict verdict = verdict();
        if (verdict instanceof Verdict.Broken broken) {
            throw new AssertionError(
                    broken.violations().stream().map(Simulation::words).collect(Collectors.joining("\n")));
        }
        CommittedLogModel.require(verdict instanceof Verdict.Possible, "A short history can be judged: " + verdict);
    }

    private static String words(Violation violation) {
        return violation.rule().title() + ". " + violation.sentence() + "\n"
                + violation.evidence().stream()
                        .map(operation -> OperationText.line(operation, 0))
                        .collect(Collectors.joining("\n"));
    }
}
