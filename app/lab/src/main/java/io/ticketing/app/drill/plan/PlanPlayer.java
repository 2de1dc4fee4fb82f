package io.ticketing.app.drill.plan;

import io.ticketing.app.drill.clients.ClientControl;
import io.ticketing.app.drill.clients.ClientEvent;
import io.ticketing.app.drill.clients.FaultOrder;
import io.ticketing.app.drill.clients.InjectedFault;
import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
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
        // Each fault draws the same amount of randomness, so that its choices do not depend on the earlier faults'
        // luck.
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
        var _ = await(() -> choose(action.node(), choice).isPresent(), patience);
        OptionalInt slot = choose(action.node(), choice);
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

    private OptionalInt choose(NodeChoice node, double choice) {
        return switch (node) {
            case NodeChoice.Slot given -> OptionalInt.of(given.slot());
            case NodeChoice.Leader _ -> nodes.leader();
            case NodeChoice.Follower _ -> {
                OptionalInt leader = nodes.leader();
                int[] followers = IntStream.range(0, plan.nodes())
                        .filter(slot -> leader.isPresent() && slot != leader.getAsInt() && !hasFault(slot))
                        .toArray();
                yield followers.length == 0
                        ? OptionalInt.empty()
                        : OptionalInt.of(followers[(int) (choice * followers.length)]);
            }
        };
    }

    private boolean hasFault(int slot) {
        return active.values().stream()
                .anyMatch(fault -> fault instanceof ActiveFault.OfNode ofNode && ofNode.slot() == slot);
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
