package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.NodeChoice;
import io.ticketing.app.drills.faults.NodeControl;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.faults.clients.ClientControl;
import io.ticketing.app.drills.faults.clients.FaultOrder;
import io.ticketing.app.drills.faults.clients.InjectedFault;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/** Starts single faults, or records why they hit nothing. */
final class FaultStarter {
    /** How long a fault of a node lasts unless the plan says otherwise. */
    private static final Duration DEFAULT_DURATION = Duration.ofSeconds(5);

    /** How long a fault waits for its event, in addition to one lease and two of the plan's election timeouts. */
    private static final Duration DEFAULT_PATIENCE = Duration.ofSeconds(10);

    private static final Duration MAX_LEASE_PATIENCE = Duration.ofMinutes(2);

    private final FaultPlan plan;
    private final Random random;
    private final NodeControl nodes;
    private final ClientControl clients;
    private final Playback playback;

    FaultStarter(FaultPlan plan, Random random, NodeControl nodes, ClientControl clients, Playback playback) {
        this.plan = plan;
        this.random = random;
        this.nodes = nodes;
        this.clients = clients;
        this.playback = playback;
    }

    /** Waits for the fault's turn and its event, and injects it. The plan began at {@code originNanos}. */
    void play(PlannedFault planned, long originNanos) throws IOException, InterruptedException {
        // Each fault draws the same amount of randomness, so that earlier faults do not change its choices.
        double delayChoice = random.nextDouble();
        double nodeChoice = random.nextDouble();
        switch (planned.start()) {
            case PlannedFault.At at -> playback.pass(at.time().minusNanos(playback.nanos() - originNanos));
            case PlannedFault.After after -> {
                playback.awaitQuiet();
                long rangeNanos = after.max().minus(after.min()).toNanos();
                playback.pass(after.min().plusNanos((long) (rangeNanos * delayChoice)));
            }
        }
        if (!playback.applicationRuns()) {
            playback.skip(planned, playback.whyEnded());
            return;
        }
        switch (planned.action()) {
            case PlannedFault.OnNode onNode -> playOnNode(planned, onNode, nodeChoice);
            case PlannedFault.OnClient onClient -> playOnClient(planned, onClient);
        }
    }

    private void playOnClient(PlannedFault planned, PlannedFault.OnClient action)
            throws IOException, InterruptedException {
        Duration patience = patience(planned);
        int id = clients.inject(
                new FaultOrder(action.fault(), action.client(), planned.event(), planned.duration(), action.moment()));
        if (!playback.await(() -> clients.fault(id).state() != InjectedFault.State.WAITING, patience)) {
            clients.undo(id);
        }
        InjectedFault fault = clients.fault(id);
        if (fault.hit()) {
            playback.start(new ActiveFault.OfClient(planned, id, clients));
        } else {
            // The user cannot edit a fault that a thorough plan has added.
            Problem reason = plan.faults().contains(planned)
                    ? AppProblem.of("plan.noevent", PlanWriter.text(patience))
                    : AppProblem.of("plan.norequest", PlanWriter.text(patience));
            playback.skip(planned, fault.obstacle().orElseGet(() -> missed(reason)));
        }
    }

    private void playOnNode(PlannedFault planned, PlannedFault.OnNode action, double choice)
            throws IOException, InterruptedException {
        Duration patience = patience(planned);
        if (planned.event().isPresent()
                && !playback.await(clients.watch(planned.event().get()), patience)) {
            playback.skip(planned, missed(AppProblem.of("plan.noevent", PlanWriter.text(patience))));
            return;
        }
        Optional<PlacedFault> placed = awaitNode(action, choice, patience);
        if (placed.isEmpty()) {
            playback.skip(planned, missed(AppProblem.of("plan.nonode", PlanWriter.text(patience))));
            return;
        }
        if (action.fault() == Fault.SIGKILL) {
            clients.noteKill(placed.get().slot());
        }
        try {
            long startNanos = nodes.inject(placed.get());
            long dueNanos = startNanos + duration(planned, action).toNanos();
            playback.start(new ActiveFault.OfNode(planned, placed.get(), startNanos, dueNanos, nodes, clients));
        } catch (IOException failed) {
            playback.skip(planned, Problem.from(failed));
        }
    }

    private static Duration duration(PlannedFault planned, PlannedFault.OnNode action) {
        return action.fault().isUndone() ? planned.duration().orElse(DEFAULT_DURATION) : Duration.ZERO;
    }

    private Optional<PlacedFault> choose(PlannedFault.OnNode action, double choice) {
        List<PlacedFault> possible = action.chosen().placements(roles()).stream()
                .filter(this::canHit)
                .toList();
        return possible.isEmpty() ? Optional.empty() : Optional.of(possible.get((int) (choice * possible.size())));
    }

    /** Returns who has which role now. */
    NodeChoice.Roles roles() {
        List<Integer> healthy = IntStream.range(0, plan.nodes())
                .filter(slot -> !playback.hasFault(slot, _ -> true))
                .boxed()
                .toList();
        // A leader that was halted a moment ago still has followers, so that a plan can hit both at once.
        List<Integer> followers = nodes.leader().stream()
                .boxed()
                .flatMap(leader -> healthy.stream().filter(slot -> !slot.equals(leader)))
                .toList();
        return new NodeChoice.Roles(playback.leader(), followers, healthy, number -> playback.placed(number - 1));
    }

    /** Returns false if the fault would do nothing to its nodes, so that it must not count as exercised. */
    private boolean canHit(PlacedFault placed) {
        if (placed.fault() == Fault.TRANSFER) {
            return nodes.leader().equals(OptionalInt.of(placed.slot()));
        }
        boolean isEnded =
                playback.hasFault(placed.slot(), earlier -> earlier == Fault.SIGKILL || earlier == Fault.SIGTERM);
        return playback.nodeFaults().noneMatch(placed::coincidesWith)
                && !(isEnded && placed.fault().halts());
    }

    private Optional<PlacedFault> awaitNode(PlannedFault.OnNode action, double choice, Duration patience)
            throws IOException, InterruptedException {
        // The choice is kept, because the roles may have changed again by the time the wait returns.
        AtomicReference<Optional<PlacedFault>> chosen = new AtomicReference<>(Optional.empty());
        var _ = playback.await(
                () -> chosen.updateAndGet(_ -> choose(action, choice)).isPresent(), patience);
        return Objects.requireNonNull(chosen.get());
    }

    private Duration patience(PlannedFault planned) {
        return planned.patience().orElseGet(this::defaultPatience);
    }

    Duration defaultPatience() {
        Duration lease = clients.longestLease();
        long electionMillis =
                plan.electionTimeout().map(FaultPlan.ElectionTimeout::maxMillis).orElse(0);
        return DEFAULT_PATIENCE
                .plus(lease.compareTo(MAX_LEASE_PATIENCE) < 0 ? lease : MAX_LEASE_PATIENCE)
                .plusMillis(2 * electionMillis);
    }

    private Problem missed(Problem reason) {
        return playback.applicationRuns() ? reason : playback.whyEnded();
    }
}
