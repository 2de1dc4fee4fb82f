package io.ticketing.app.drill;

import io.ticketing.app.localcluster.LeaderWatch;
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
 * A failover by hand: asks the operator to stop the leader and later to start it, and sees from the nodes' observer ports when each
 * is done. Thread-safe.
 */
final class ManualPlan implements FaultInjector, LeaderWatch.Listener {
    /** Nodes speak twenty times a second. */
    private static final long SILENT_NANOS = 1_000_000_000L;

    private static final long POLL_MILLIS = 50;

    private final Consumer<Optional<DrillStep>> ask;
    private final Semaphore signs;
    private final Map<Integer, Heard> heard = new ConcurrentHashMap<>();
    private volatile int stopped;
    private volatile long newestTerm;
    private volatile long newestNanos;

    /** @param ledNanos when it last said that it leads, or else when it was first heard */
    private record Heard(NodeFigures figures, long atNanos, long ledNanos) {}

    /** @param signs released when the operator says that a step is done which cannot be seen from here */
    ManualPlan(Consumer<Optional<DrillStep>> ask, Semaphore signs) {
        this.ask = ask;
        this.signs = signs;
    }

    @Override
    public void leads(int slot, long term, long atNanos) {
        newestTerm = term;
    }

    @Override
    public void stands(int slot, NodeFigures node, long atNanos) {
        heard.compute(
                slot,
                (_, before) -> new Heard(
                        node,
                        atNanos,
                        before == null || node.getRole() == Role.ROLE_LEADER ? atNanos : before.ledNanos));
        newestNanos = atNanos;
    }

    @Override
    public Injection inject(Fault fault, int leaderSlot) throws InterruptedException {
        stopped = leaderSlot;
        Optional<Heard> last =
                await(DrillStep.Kind.STOP, node -> !isCurrent(node) || node.figures.getRole() != Role.ROLE_LEADER);
        return new Injection(
                Fault.BY_HAND, leaderSlot, last.map(Heard::ledNanos).orElseGet(System::nanoTime));
    }

    @Override
    public void repair() throws InterruptedException {
        var _ = await(DrillStep.Kind.START, node -> isCurrent(node) && node.figures.getLeaderSlot() >= 0);
    }

    /** Silence counts against the other nodes' words: when all are silent, it is this machine that hears nothing. */
    private boolean isCurrent(Heard node) {
        return newestNanos - node.atNanos < SILENT_NANOS && node.figures.getTerm() >= newestTerm;
    }

    /** What showed that it is done; empty if the operator said so. */
    private Optional<Heard> await(DrillStep.Kind kind, Predicate<Heard> isDone) throws InterruptedException {
        signs.drainPermits();
        ask.accept(Optional.of(new DrillStep(kind, stopped)));
        Optional<Heard> seen;
        do {
            seen = Optional.ofNullable(heard.get(stopped)).filter(isDone);
        } while (seen.isEmpty() && !signs.tryAcquire(POLL_MILLIS, TimeUnit.MILLISECONDS));
        ask.accept(Optional.empty());
        return seen;
    }
}
