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

/** One run: a cluster, its clients, some seconds of trouble, then none. The seed decides everything. */
final class Simulation {
    private static final long TROUBLE = 8 * Agenda.SECOND;
    /** Longer than any wait, lease, or doubt. */
    private static final long RECOVERY = 40 * Agenda.SECOND;
    /** A node's clock is fast by at most one part in two thousand; both its ends may be. */
    private static final long SLACK = SimCluster.LONGEST_LEASE / 1_000;

    private final Agenda agenda;
    private final Truth truth;
    private final SimCluster cluster;
    private final List<SimClient> clients = new ArrayList<>();
    private final BoundedHistory history = new BoundedHistory(10_000);

    Simulation(long seed) {
        this(seed, Flaw.NONE);
    }

    Simulation(long seed, Retries retries) {
        this(seed, Flaw.NONE, retries);
    }

    /** With something wrong in it that only its clients may notice. */
    Simulation(long seed, Flaw flaw) {
        this(seed, flaw, Retries.NONE);
    }

    private Simulation(long seed, Flaw flaw, Retries retries) {
        agenda = new Agenda(seed);
        truth = new Truth(flaw != Flaw.NONE);
        cluster = new SimCluster(agenda.chance(0.3) ? 5 : 3, agenda, truth, flaw);
        HistoryRecorder recorder = new HistoryRecorder(agenda::now, history);
        int number = 2 + agenda.pick(5);
        for (int i = 1; i <= number; i++) {
            clients.add(new SimClient(i, 20, retries, cluster, agenda, recorder));
        }
    }

    /** Throws an {@link AssertionError} if a promise was broken. */
    BoundedHistory run() {
        agenda.runUntil(TROUBLE);
        cluster.stopFaults();
        agenda.runUntil(TROUBLE + RECOVERY);
        clients.forEach(SimClient::isAnswered);
        cluster.isSettled();
        checkHistory();
        return history;
    }

    /** How many grants were reclaimed and answered. */
    int reclaimCount() {
        return truth.reclaimCount();
    }

    /** What was done to its nodes. */
    Set<Trouble> troubles() {
        return cluster.troubles();
    }

    /** What its clients' history shows of a run with a flaw, as far as that goes: it may stop at a node that finds itself broken. */
    Verdict verdictOfClients() {
        try {
            agenda.runUntil(TROUBLE);
        } catch (IllegalStateException broken) {
            // What had been answered until then is a history all the same.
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
        Truth.require(verdict instanceof Verdict.Possible, "A short history can be judged: " + verdict);
    }

    private static String words(Violation violation) {
        return violation.rule().title() + ". " + violation.sentence() + "\n"
                + violation.evidence().stream()
                        .map(operation -> OperationText.line(operation, 0))
                        .collect(Collectors.joining("\n"));
    }
}
