package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.NodeControl;
import io.ticketing.app.drills.run.LabControls;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.client.ConnectionState;
import io.ticketing.problem.ProblemException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;

/**
 * Plays a plan without an application: it injects the faults of nodes, sends the plan's requests, and compares what
 * becomes of them with the saved outcomes. The desk must show the cluster already. An instance plays once, on the thread that calls it.
 */
public final class PlanRepeater {
    /** An election takes a random time, so an outcome may come this much later than it did in the saved test. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private static final Duration UNTIL_DONE = Duration.ofDays(2);

    private final FaultPlan plan;
    private final NodeControl nodes;
    private final RequestDesk desk;
    private final Playback playback;
    private final FaultStarter starter;
    private final RequestPlayer requests;
    private final List<RepeatedPlan.Compared> compared = new ArrayList<>();
    private OptionalLong originNanos = OptionalLong.empty();

    public PlanRepeater(FaultPlan plan, long seed, LabControls cluster, RequestDesk desk, PlanClock clock) {
        this.plan = plan;
        this.nodes = cluster.nodes();
        this.desk = desk;
        this.playback = new Playback(nodes, clock, () -> true, _ -> {});
        this.starter = new FaultStarter(plan, new Random(seed), nodes, cluster.clients(), playback);
        this.requests = new RequestPlayer(plan.test().requests(), desk, starter::roles);
        playback.whileWaiting(this::advance);
    }

    /**
     * Plays the plan, and undoes its faults even if the thread is interrupted.
     *
     * @param name the plan's file, for messages
     * @throws IOException with a message for the user, if the cluster is not ready or a fault cannot be undone
     */
    public RepeatedPlan play(String name) throws IOException, InterruptedException {
        if (!playback.await(this::isReady, Playback.MAX_OUTAGE)) {
            throw new ProblemException(AppProblem.of("drill.leaderless", Playback.MAX_OUTAGE.toSeconds()));
        }
        originNanos = OptionalLong.of(playback.nanos());
        try {
            playSteps();
            var _ = playback.await(this::compare, GRACE);
            playback.awaitQuiet();
        } finally {
            // Undoing a fault may have to wait for a node, which a pending interrupt would not allow.
            boolean wasInterrupted = Thread.interrupted();
            playback.endAll();
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
        return new RepeatedPlan(name, plan.test(), playback.played(), List.copyOf(compared));
    }

    private boolean isReady() {
        ConsoleState state = desk.state().get();
        return nodes.leader().isPresent()
                && state.link().isLive()
                && state.client() instanceof ConnectionState.Connected;
    }

    private void playSteps() throws IOException, InterruptedException {
        for (PlannedFault fault : plan.faults()) {
            if (fault.needsApplication()) {
                playback.skip(fault, AppProblem.of("plan.noapplication"));
            } else {
                starter.play(fault, originNanos.orElseThrow());
            }
        }
        var _ = playback.await(requests::isDone, UNTIL_DONE);
        if (plan.test().until().isPresent()) {
            playback.pass(plan.test().until().get().minus(time()));
        } else {
            playback.awaitQuiet();
        }
    }

    private Duration time() {
        return Duration.ofNanos(playback.nanos() - originNanos.orElseThrow());
    }

    private void advance() {
        if (originNanos.isPresent() && !Thread.currentThread().isInterrupted()) {
            requests.advance(time());
        }
    }

    /**
     * Returns whether all outcomes are the saved ones. A request keeps the first outcome that agrees, because its lease
     * runs on while the others are awaited.
     */
    private boolean compare() {
        List<PlannedRequest> planned = plan.test().requests();
        for (int index = 0; index < planned.size(); index++) {
            RepeatedPlan.Compared now = new RepeatedPlan.Compared(
                    index + 1,
                    planned.get(index),
                    requests.entry(index + 1).map(RequestEntry::id),
                    requests.outcome(index, playback.nanos()));
            if (index == compared.size()) {
                compared.add(now);
            } else if (compared.get(index).differs()) {
                compared.set(index, now);
            }
        }
        return compared.stream().noneMatch(RepeatedPlan.Compared::differs);
    }
}
