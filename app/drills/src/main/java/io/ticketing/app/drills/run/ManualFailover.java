package io.ticketing.app.drills.run;

import io.ticketing.app.drills.cluster.LeaderWatch;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.FaultInjector;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Guides a manual failover. It asks the operator to stop the leader and later to restart that node, and detects each
 * step in the nodes' status reports. This class is thread-safe.
 */
final class ManualFailover implements FaultInjector, LeaderWatch.Listener {
    /** A node counts as stopped after this much silence. Nodes report twenty times a second. */
    private static final long SILENT_NANOS = 1_000_000_000L;

    private static final long POLL_MILLIS = 50;

    private final Consumer<Optional<DrillStep>> ask;
    private final Semaphore confirmations;
    private final Map<Integer, LastReport> lastReports = new ConcurrentHashMap<>();
    private volatile int stopped;
    private volatile long newestTerm;
    private volatile long newestNanos;

    /**
     * The last report of a node.
     *
     * @param ledNanos when the node last reported that it leads, or else the time of its first report
     */
    private record LastReport(NodeFigures figures, long atNanos, long ledNanos) {}

    /**
     * Creates the injector.
     *
     * @param confirmations gets a permit when the operator confirms a step that cannot be observed from here
     */
    ManualFailover(Consumer<Optional<DrillStep>> ask, Semaphore confirmations) {
        this.ask = ask;
        this.confirmations = confirmations;
    }

    @Override
    public void onLeader(int slot, long term, long atNanos) {
        newestTerm = term;
    }

    @Override
    public void onStatus(int slot, NodeFigures node, long atNanos) {
        lastReports.compute(
                slot,
                (_, before) -> new LastReport(
                        node,
                        atNanos,
                        before == null || node.getRole() == Role.ROLE_LEADER ? atNanos : before.ledNanos));
        newestNanos = atNanos;
    }

    @Override
    public Injection inject(PlacedFault fault, int leaderSlot) throws InterruptedException {
        stopped = leaderSlot;
        Optional<LastReport> last =
                await(DrillStep.Kind.STOP, node -> !isCurrent(node) || node.figures.getRole() != Role.ROLE_LEADER);
        return new Injection(
                Fault.BY_HAND, leaderSlot, last.map(LastReport::ledNanos).orElseGet(System::nanoTime));
    }

    @Override
    public void repair() throws InterruptedException {
        var _ = await(DrillStep.Kind.START, node -> isCurrent(node) && node.figures.getLeaderSlot() >= 0);
    }

    /**
     * Returns whether the node has reported recently and in the newest term. Silence is measured against the other
     * nodes' reports, because if all nodes are silent, this machine has probably lost its connection.
     */
    private boolean isCurrent(LastReport node) {
        return newestNanos - node.atNanos < SILENT_NANOS && node.figures.getTerm() >= newestTerm;
    }

    /**
     * Asks the operator for a manual step and waits for it. Returns the node's status report that showed the step was
     * done, or empty if the operator confirmed the step instead.
     */
    private Optional<LastReport> await(DrillStep.Kind kind, Predicate<LastReport> isDone) throws InterruptedException {
        confirmations.drainPermits();
        ask.accept(Optional.of(new DrillStep(kind, stopped)));
        Optional<LastReport> seen;
        do {
            seen = Optional.ofNullable(lastReports.get(stopped)).filter(isDone);
        } while (seen.isEmpty() && !confirmations.tryAcquire(POLL_MILLIS, TimeUnit.MILLISECONDS));
        ask.accept(Optional.empty());
        return seen;
    }
}
