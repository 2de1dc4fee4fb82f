package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.clients.ClientControl;
import io.ticketing.app.drills.faults.clients.ClientEvent;
import io.ticketing.app.drills.faults.clients.FaultOrder;
import io.ticketing.app.drills.faults.clients.InjectedFault;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Injects the faults of a plan in order, and undoes them. An instance plays once, on the thread that calls it. */
public final class PlanPlayer {
    /** How long a fault of a node lasts unless the plan says otherwise. */
    static final Duration DEFAULT_DURATION = Duration.ofSeconds(5);
    /** How long a fault waits for its event, in addition to one lease and two of the plan's election timeouts. */
    static final Duration DEFAULT_PATIENCE = Duration.ofSeconds(10);
    /** How long the application may take to start and send its first acquire. */
    static final Duration MAX_STARTUP = Duration.ofMinutes(2);

    private static final Duration MAX_LEASE_PATIENCE = Duration.ofMinutes(2);
    private static final Duration SETTLING = Duration.ofSeconds(2);
    private static final Duration POLL = Duration.ofMillis(5);
    private static final Set<Fault> HALTING = Set.of(Fault.SIGKILL, Fault.SIGTERM, Fault.PAUSE);

    private final FaultPlan plan;
    private final Random random;
    private final NodeControl nodes;
    private final ClientControl clients;
    private final PlanClock clock;
    private final BooleanSupplier applicationRuns;
    private final Consumer<PlayedFault> progress;

    /** Both maps are keyed by the fault's index in the plan. */
    private final NavigableMap<Integer, ActiveFault> active = new TreeMap<>();

    private final NavigableMap<Integer, PlayedFault> played = new TreeMap<>();

    /**
     * Creates a player.
     *
     * @param applicationRuns returns false once the application has ended, which ends the plan early
     * @param progress is told of each fault when it is over or given up
     */
    public PlanPlayer(
            FaultPlan plan,
            long seed,
            NodeControl nodes,
            ClientControl clients,
            PlanClock clock,
            BooleanSupplier applicationRuns,
            Consumer<PlayedFault> progress) {
        this.plan = plan;
        this.random = new Random(seed);
        this.nodes = nodes;
        this.clients = clients;
        this.clock = clock;
        this.applicationRuns = applicationRuns;
        this.progress = progress;
    }

    /**
     * Waits for the application's first acquire, plays the faults, and gives the application time to recover from the
     * last one. Returns a result for each fault, in the plan's order.
     *
     * @throws IOException with a message for the user, if a node's fault cannot be undone. After an exception, faults
     *     may still be active until the cluster and the clients are closed.
     */
    public List<PlayedFault> play() throws IOException, InterruptedException {
        boolean started = await(() -> clients.longestLease().isPositive(), MAX_STARTUP);
        long originNanos = clock.nanos();
        for (int index = 0; index < plan.faults().size(); index++) {
            if (started) {
                play(index, originNanos);
            } else {
                skip(index, AppProblem.of("plan.unused"));
            }
        }
        awaitQuiet();
        if (started && await(clients.watch(ClientEvent.NEXT_GRANT), defaultPatience())) {
            pass(SETTLING);
        }
        for (int index : List.copyOf(active.keySet()).reversed()) {
            end(index);
        }
        return List.copyOf(played.values());
    }

    private void play(int index, long originNanos) throws IOException, InterruptedException {
        PlannedFault planned = plan.faults().get(index);
        // Each fault draws the same amount of randomness, so that earlier faults do not change its choices.
        double delayChoice = random.nextDouble();
        double nodeChoice = random.nextDouble();
        switch (planned.start()) {
            case PlannedFault.At at -> pass(at.time().minusNanos(clock.nanos() - originNanos));
            case PlannedFault.After after -> {
                awaitQuiet();
                long rangeNanos = after.max().minus(after.min()).toNanos();
                pass(after.min().plusNanos((long) (rangeNanos * delayChoice)));
            }
        }
        if (!applicationRuns.getAsBoolean()) {
            skip(index, AppProblem.of("plan.ended"));
            return;
        }
        switch (planned.action()) {
            case PlannedFault.OnNode onNode -> playOnNode(index, planned, onNode, nodeChoice);
            case PlannedFault.OnClient onClient -> playOnClient(index, planned, onClient);
        }
    }

    private void playOnClient(int index, PlannedFault planned, PlannedFault.OnClient action)
            throws IOException, InterruptedException {
        Duration patience = patience(planned);
        int id = clients.inject(new FaultOrder(action.fault(), action.client(), planned.event(), planned.duration()));
        if (!await(() -> clients.fault(id).state() != InjectedFault.State.WAITING, patience)) {
            clients.undo(id);
        }
        InjectedFault fault = clients.fault(id);
        if (fault.hit()) {
            active.put(index, new ActiveFault.OfClient(planned, id, clients));
        } else {
            skip(
                    index,
                    fault.obstacle().orElseGet(() -> missed(AppProblem.of("plan.noevent", PlanWriter.text(patience)))));
        }
    }

    private void playOnNode(int index, PlannedFault planned, PlannedFault.OnNode action, double choice)
            throws IOException, InterruptedException {
        Duration patience = patience(planned);
        if (planned.event().isPresent() && !await(clients.watch(planned.event().get()), patience)) {
            skip(index, missed(AppProblem.of("plan.noevent", PlanWriter.text(patience))));
            return;
        }
        OptionalInt slot = awaitNode(action, choice, patience);
        if (slot.isEmpty()) {
            skip(index, missed(AppProblem.of("plan.nonode", PlanWriter.text(patience))));
            return;
        }
        try {
            long startNanos = nodes.inject(action.fault(), slot.getAsInt());
            long dueNanos = startNanos + duration(planned, action).toNanos();
            active.put(
                    index,
                    new ActiveFault.OfNode(
                            planned, action.fault(), slot.getAsInt(), startNanos, dueNanos, nodes, clients));
        } catch (IOException failed) {
            skip(index, Problem.from(failed));
        }
    }

    private static Duration duration(PlannedFault planned, PlannedFault.OnNode action) {
        return action.fault().isUndone() ? planned.duration().orElse(DEFAULT_DURATION) : Duration.ZERO;
    }

    private OptionalInt choose(PlannedFault.OnNode action, double choice) {
        int[] slots = candidates(action.node())
                .filter(slot -> canHit(action.fault(), slot))
                .toArray();
        return slots.length == 0 ? OptionalInt.empty() : OptionalInt.of(slots[(int) (choice * slots.length)]);
    }

    private IntStream candidates(NodeChoice node) {
        return switch (node) {
            case NodeChoice.Slot given -> IntStream.of(given.slot());
            // A leader that was halted a moment ago has not been missed yet.
            case NodeChoice.Leader _ -> nodes.leader().stream().filter(slot -> !hasFault(slot, HALTING::contains));
            case NodeChoice.Follower _ ->
                nodes.leader().stream().flatMap(leader -> IntStream.range(0, plan.nodes())
                        .filter(slot -> slot != leader && !hasFault(slot, _ -> true)));
        };
    }

    /** Returns false if the fault would do nothing to this node, so that it must not count as exercised. */
    private boolean canHit(Fault fault, int slot) {
        if (fault == Fault.TRANSFER) {
            return nodes.leader().equals(OptionalInt.of(slot));
        }
        boolean isEnded = hasFault(slot, earlier -> earlier == Fault.SIGKILL || earlier == Fault.SIGTERM);
        return !hasFault(slot, fault::equals) && !(isEnded && HALTING.contains(fault));
    }

    private boolean hasFault(int slot, Predicate<Fault> kind) {
        return active.values().stream()
                .anyMatch(fault -> fault instanceof ActiveFault.OfNode ofNode
                        && ofNode.slot() == slot
                        && kind.test(ofNode.fault()));
    }

    private OptionalInt awaitNode(PlannedFault.OnNode action, double choice, Duration patience)
            throws IOException, InterruptedException {
        // The choice is kept, because the roles may have changed again by the time the wait returns.
        AtomicReference<OptionalInt> chosen = new AtomicReference<>(OptionalInt.empty());
        var _ = await(() -> chosen.updateAndGet(_ -> choose(action, choice)).isPresent(), patience);
        return Objects.requireNonNull(chosen.get());
    }

    private Duration patience(PlannedFault planned) {
        return planned.patience().orElseGet(this::defaultPatience);
    }

    private Duration defaultPatience() {
        Duration lease = clients.longestLease();
        long electionMillis =
                plan.electionTimeout().map(FaultPlan.ElectionTimeout::maxMillis).orElse(0);
        return DEFAULT_PATIENCE
                .plus(lease.compareTo(MAX_LEASE_PATIENCE) < 0 ? lease : MAX_LEASE_PATIENCE)
                .plusMillis(2 * electionMillis);
    }

    private Problem missed(Problem reason) {
        return applicationRuns.getAsBoolean() ? reason : AppProblem.of("plan.ended");
    }

    private void awaitQuiet() throws IOException, InterruptedException {
        var _ = await(active::isEmpty, Duration.ofDays(1));
    }

    private void pass(Duration time) throws IOException, InterruptedException {
        var _ = await(() -> false, time);
    }

    /** Ends the faults that fall due while it waits. Returns false if the time is up or the application has ended. */
    private boolean await(BooleanSupplier condition, Duration patience) throws IOException, InterruptedException {
        long deadlineNanos = clock.nanos() + patience.toNanos();
        while (true) {
            endDueFaults();
            if (condition.getAsBoolean()) {
                return true;
            }
            if (clock.nanos() - deadlineNanos >= 0 || !applicationRuns.getAsBoolean()) {
                return false;
            }
            clock.sleep(POLL);
        }
    }

    private void endDueFaults() throws IOException, InterruptedException {
        for (Map.Entry<Integer, ActiveFault> entry : new TreeMap<>(active).entrySet()) {
            if (entry.getValue().isDue(clock.nanos())) {
                end(entry.getKey());
            }
        }
    }

    private void end(int index) throws IOException, InterruptedException {
        ActiveFault fault = active.remove(index);
        if (fault != null) {
            record(index, fault.end(clock.nanos()));
        }
    }

    private void skip(int index, Problem reason) {
        record(index, PlayedFault.skipped(plan.faults().get(index), reason));
    }

    private void record(int index, PlayedFault result) {
        played.put(index, result);
        progress.accept(result);
    }
}
