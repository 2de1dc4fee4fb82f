package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.NodeControl;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The passing time of a plan: it waits, ends the faults that fall due meanwhile, and keeps their results. */
final class Playback {
    /** How long a cluster may be without a leader, or without one of its nodes, before the drill gives up on it. */
    static final Duration MAX_OUTAGE = Duration.ofSeconds(90);

    private static final Duration POLL = Duration.ofMillis(5);

    private final NodeControl nodes;
    private final PlanClock clock;
    private final BooleanSupplier applicationRuns;
    private final Consumer<PlayedFault> progress;

    /** Both maps are keyed by the order in which the faults' turns came. */
    private final NavigableMap<Integer, ActiveFault> active = new TreeMap<>();

    private final NavigableMap<Integer, PlayedFault> played = new TreeMap<>();
    private Runnable meanwhile = () -> {};
    private long ledNanos;

    Playback(NodeControl nodes, PlanClock clock, BooleanSupplier applicationRuns, Consumer<PlayedFault> progress) {
        this.nodes = nodes;
        this.clock = clock;
        this.applicationRuns = applicationRuns;
        this.progress = progress;
    }

    /** Sets a task that runs again and again while the plan waits. */
    void whileWaiting(Runnable task) {
        meanwhile = task;
    }

    long nanos() {
        return clock.nanos();
    }

    /** Returns a clock that stands still while the cluster has no leader. */
    long ledNanos() {
        return ledNanos;
    }

    /** Returns whether the application still runs, on a cluster that can play the rest of the plan. */
    boolean applicationRuns() {
        return applicationRuns.getAsBoolean() && !nodes.isBroken();
    }

    Problem whyEnded() {
        return nodes.isBroken() ? AppProblem.of("plan.broken") : AppProblem.of("plan.ended");
    }

    /** Returns the leader. One that was halted a moment ago has not been missed yet, and does not count. */
    OptionalInt leader() {
        return nodes.leader().stream()
                .filter(slot -> !hasFault(slot, Fault::halts))
                .findFirst();
    }

    boolean hasFault(int slot, Predicate<Fault> kind) {
        return nodeFaults().anyMatch(placed -> placed.hits(slot) && kind.test(placed.fault()));
    }

    /** Returns the active faults of nodes and links. */
    Stream<PlacedFault> nodeFaults() {
        return active.values().stream()
                .flatMap(fault ->
                        fault instanceof ActiveFault.OfNode ofNode ? Stream.of(ofNode.fault()) : Stream.empty());
    }

    /** Returns where the fault at this index of the plan has hit, if it is one of a node and has begun. */
    Optional<PlacedFault> placed(int index) {
        return active.get(index) instanceof ActiveFault.OfNode ofNode
                ? Optional.of(ofNode.fault())
                : Optional.ofNullable(played.get(index)).flatMap(PlayedFault::placed);
    }

    void start(ActiveFault fault) {
        active.put(active.size() + played.size(), fault);
    }

    void skip(PlannedFault planned, Problem reason) {
        record(active.size() + played.size(), PlayedFault.skipped(planned, reason));
    }

    List<PlayedFault> played() {
        return List.copyOf(played.values());
    }

    void awaitQuiet() throws IOException, InterruptedException {
        var _ = await(active::isEmpty, Duration.ofDays(1));
    }

    void pass(Duration time) throws IOException, InterruptedException {
        var _ = await(() -> false, time);
    }

    /** Returns false if the time is up or the application has ended before the condition holds. */
    boolean await(BooleanSupplier condition, Duration patience) throws IOException, InterruptedException {
        long deadlineNanos = nanos() + patience.toNanos();
        while (true) {
            nodes.tend();
            meanwhile.run();
            end(fault -> fault.isDue(nanos()), active);
            if (condition.getAsBoolean()) {
                return true;
            }
            long nowNanos = nanos();
            if (nowNanos - deadlineNanos >= 0 || !applicationRuns()) {
                return false;
            }
            clock.sleep(POLL);
            ledNanos += leader().isPresent() ? nanos() - nowNanos : 0;
        }
    }

    /** Undoes the faults that still last, the newest first. */
    void endAll() throws IOException, InterruptedException {
        end(_ -> true, active.descendingMap());
    }

    private void end(Predicate<ActiveFault> isOver, NavigableMap<Integer, ActiveFault> inOrder)
            throws IOException, InterruptedException {
        for (Map.Entry<Integer, ActiveFault> entry : new TreeMap<>(inOrder).entrySet()) {
            if (isOver.test(entry.getValue())) {
                active.remove(entry.getKey());
                record(entry.getKey(), entry.getValue().end(nanos()));
            }
        }
    }

    private void record(int index, PlayedFault result) {
        played.put(index, result);
        progress.accept(result);
    }
}
