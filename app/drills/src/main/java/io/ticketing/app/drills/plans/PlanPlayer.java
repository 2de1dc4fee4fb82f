package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.NodeChoice;
import io.ticketing.app.drills.faults.NodeControl;
import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientControl;
import io.ticketing.app.drills.faults.clients.ClientFault;
import io.ticketing.app.drills.faults.clients.Hardship;
import io.ticketing.app.operations.platform.words.AppProblem;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Plays the faults of a plan in order, and checks that the application's workers come back. An instance plays once, on
 * the thread that calls it.
 */
public final class PlanPlayer {
    /** How long the application may take to start and send its first acquire. */
    private static final Duration MAX_STARTUP = Duration.ofMinutes(2);

    /** A lost node stays away until the roll call is over, which takes less than this. */
    private static final Duration UNTIL_UNDONE = Duration.ofDays(1);

    /** A killed node counts as running until its reports are missed. Another kill before then would cost the majority. */
    private static final Duration UNTIL_MISSED = Duration.ofSeconds(1);

    /** The application runs for at least this long before its keys are taken to be known. */
    private static final Duration LEARNING = Duration.ofSeconds(15);

    private final FaultPlan plan;
    private final NodeControl nodes;
    private final ClientControl clients;
    private final Playback playback;
    private final FaultStarter starter;
    private final Roster roster;
    private final PatternUses uses;
    private final PatternRounds rounds;
    private List<PatternCoverage> patterns = List.of();
    private long originNanos;
    private boolean owesRollCall;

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
        this.nodes = nodes;
        this.clients = clients;
        this.playback = new Playback(nodes, clock, applicationRuns, progress);
        this.starter = new FaultStarter(plan, new Random(seed), nodes, clients, playback);
        this.roster = new Roster(clients, playback, starter::defaultPatience);
        this.uses = new PatternUses(clients, playback);
        this.rounds = new PatternRounds(plan, clients, playback, uses);
    }

    /**
     * Waits for the application's first acquire, plays the faults, and gives the application time to recover from the last one.
     *
     * @throws IOException with a message for the user, if a node's fault cannot be undone. After an exception, faults
     *     may still be active until the cluster and the clients are closed.
     */
    public PlayedPlan play() throws IOException, InterruptedException {
        if (playback.await(() -> clients.longestLease().isPositive(), MAX_STARTUP)) {
            originNanos = playback.nanos();
            playFaults();
        } else {
            plan.faults().forEach(fault -> playback.skip(fault, AppProblem.of("plan.unused")));
        }
        return new PlayedPlan(playback.played(), roster.calls(), patterns);
    }

    private void playFaults() throws IOException, InterruptedException {
        for (PlannedFault fault : plan.faults()) {
            play(fault);
        }
        if (plan.isThorough()) {
            playback.pass(LEARNING.minusNanos(playback.nanos() - originNanos));
            rounds.play(this::playOnPattern, starter::defaultPatience);
            callAfterStalls();
            for (Hardship hardship : Hardship.values()) {
                bringAbout(hardship);
            }
            loseEachNode();
        }
        playback.awaitQuiet();
        playback.endAll();
        long quietNanos = playback.nanos();
        roster.callAtTheEnd();
        List<PatternUse> used = uses.refresh();
        List<PatternUse> abandoned = roster.awaitKeys(used, quietNanos);
        ClientActivity activity = clients.activity();
        patterns = used.stream()
                .map(use ->
                        PatternCoverage.of(use, activity, quietNanos, rounds.hasLeftOut(use), abandoned.contains(use)))
                .toList();
    }

    private void play(PlannedFault fault) throws IOException, InterruptedException {
        if (roster.hasStandstill()) {
            playback.skip(fault, AppProblem.of("plan.standstill"));
            return;
        }
        starter.play(fault, originNanos);
        roster.noteFirstFault();
        if (plan.isThorough()) {
            playback.awaitQuiet();
            roster.call(OptionalInt.empty());
            var _ = uses.refresh();
        }
    }

    /** Stalls follow each other without a roll call, which would add much to their time. */
    private boolean playOnPattern(PlannedFault fault) throws IOException, InterruptedException {
        boolean isStall = fault.label().equals(ClientFault.PAUSE.label());
        if (!isStall) {
            callAfterStalls();
        }
        if (roster.hasStandstill()) {
            return false;
        }
        if (isStall) {
            starter.play(fault, originNanos);
            playback.awaitQuiet();
            owesRollCall = true;
        } else {
            play(fault);
        }
        return playback.applicationRuns();
    }

    private void callAfterStalls() throws IOException, InterruptedException {
        if (owesRollCall) {
            owesRollCall = false;
            roster.call(OptionalInt.empty());
        }
    }

    /** Plays the faults that cause a hardship until it has happened. One that has found nothing to hit is not tried again. */
    private void bringAbout(Hardship hardship) throws IOException, InterruptedException {
        for (ClientFault cause : causesOf(hardship)) {
            boolean hasMissed = playback.played().stream()
                    .filter(earlier -> !earlier.planned().isStallAfterRelease())
                    .anyMatch(earlier -> earlier.planned().label().equals(cause.label()) && !earlier.exercised());
            if (clients.activity().whoMet(hardship).isEmpty()
                    && !(hasMissed && hardship.dependsOnApplication())
                    && !roster.hasStandstill()) {
                play(added(new PlannedFault.OnClient(cause, OptionalInt.empty()), Optional.empty()));
            }
        }
    }

    private static List<ClientFault> causesOf(Hardship hardship) {
        return switch (hardship) {
            case TIMED_OUT -> List.of(ClientFault.TIME_OUT);
            case BUSY -> List.of(ClientFault.BUSY);
            case BROKEN_CONNECTION -> List.of(ClientFault.CUT_CONNECTION);
            case LEASE_ENDED -> List.of(ClientFault.PAUSE, ClientFault.END_LEASE);
            case TAKEN_OVER -> List.of(ClientFault.PAUSE);
            case RELEASE_REFUSED -> List.of(ClientFault.END_LEASE);
            case LOST_REPLY -> List.of(ClientFault.LOSE_REPLY);
        };
    }

    /** Kills each node while it leads, because a client does not miss a follower. */
    private void loseEachNode() throws IOException, InterruptedException {
        Set<Integer> lost = new HashSet<>();
        // A transfer goes to the next node, so this many steps are enough to reach each node from anywhere.
        for (int step = 0; step < plan.nodes() * plan.nodes() && lost.size() < plan.nodes(); step++) {
            if (roster.hasStandstill()
                    || !playback.applicationRuns()
                    || !playback.await(
                            () -> nodes.running() == plan.nodes()
                                    && playback.leader().isPresent(),
                            Playback.MAX_OUTAGE)) {
                return;
            }
            OptionalInt leader = playback.leader();
            if (leader.isPresent() && lost.add(leader.getAsInt())) {
                lose(leader.getAsInt());
            } else {
                play(added(new PlannedFault.OnNode(Fault.TRANSFER, NodeChoice.LEADER), Optional.empty()));
            }
        }
    }

    private void lose(int node) throws IOException, InterruptedException {
        starter.play(
                added(new PlannedFault.OnNode(Fault.SIGKILL, new NodeChoice.Slot(node)), Optional.of(UNTIL_UNDONE)),
                originNanos);
        if (playback.hasFault(node, Fault::halts)) {
            roster.call(OptionalInt.of(node));
        }
        playback.endAll();
        playback.pass(UNTIL_MISSED);
    }

    private static PlannedFault added(PlannedFault.Action action, Optional<Duration> duration) {
        return new PlannedFault(action, PlannedFault.Start.NEXT, Optional.empty(), Optional.empty(), duration);
    }
}
