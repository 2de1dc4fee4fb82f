package io.ticketing.app.drills.application;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.NodeControl;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.faults.clients.FakeTraffic;
import io.ticketing.app.drills.faults.clients.FakeWorker;
import io.ticketing.app.drills.faults.clients.FakeWorker.Flaw;
import io.ticketing.app.drills.plans.FaultPlan;
import io.ticketing.app.drills.plans.PlanClock;
import io.ticketing.app.drills.plans.PlanPlayer;
import io.ticketing.app.drills.plans.PlanReader;
import io.ticketing.app.drills.plans.PlayedPlan;
import io.ticketing.app.drills.run.NodeRole;
import io.ticketing.app.drills.run.RoleSpan;
import io.ticketing.history.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntPredicate;

/** Plays a plan in virtual time, on three nodes of which the next one takes over when the leader has a fault. */
final class FakeDrill implements NodeControl, PlanClock {
    final FakeTraffic traffic;
    final Set<Integer> down = new HashSet<>();
    final List<NodeAccident> accidents = new ArrayList<>();
    Duration election = Duration.ofSeconds(1);
    int checkExitCode;

    private final List<RoleSpan> terms = new ArrayList<>();
    private int leader;
    private long electedNanos;

    FakeDrill() {
        this(new FakeTraffic());
    }

    FakeDrill(FakeTraffic traffic) {
        this.traffic = traffic;
    }

    /** Starts a thread in the process with this id. */
    FakeWorker start(int pid, Flaw flaw) {
        return new FakeWorker(traffic, pid, flaw, this::leader);
    }

    /** Starts two processes of which one takes the key each second. The fake server would not keep them apart. */
    void takeTurns(String key) {
        Duration rest = Duration.ofMillis(1_600);
        start(1, Flaw.NONE).useKey(key).restFor(rest);
        sleep(Duration.ofSeconds(1));
        start(2, Flaw.NONE).useKey(key).restFor(rest);
    }

    /** Starts a process that finds only the leaders which pass this test. */
    void start(int pid, IntPredicate findsLeader) {
        var _ = new FakeWorker(
                traffic,
                pid,
                Flaw.NONE,
                () -> leader().stream().filter(findsLeader).findFirst());
    }

    ApplicationRun play(String faults) throws IOException, InterruptedException {
        return play(((PlanReader.Valid) PlanReader.read("plan", "faults: [" + faults + "]")).plan());
    }

    /** Returns the run, by default with a check that has passed. */
    ApplicationRun play(FaultPlan plan) throws IOException, InterruptedException {
        PlayedPlan played = new PlanPlayer(plan, 1, this, traffic.control(), this, () -> true, _ -> {}).play();
        endTerm();
        return new ApplicationRun(
                new ApplicationRun.Setup("plan", plan, 1, "1.2.3", List.of("ticketing", "drill"), List.of("app")),
                Instant.EPOCH,
                0,
                nanos(),
                played.faults(),
                played.rollCalls(),
                played.patterns(),
                terms,
                accidents,
                traffic.control().activity(),
                new Verdict.Possible(1),
                new CommandResult("bank", CommandResult.Ending.STOPPED, 0, ""),
                Optional.of(new CommandResult("check", CommandResult.Ending.EXITED, checkExitCode, "")));
    }

    private void endTerm() {
        leader().ifPresent(node -> terms.add(new RoleSpan(node, NodeRole.LEADER, electedNanos, nanos())));
    }

    @Override
    public OptionalInt leader() {
        return nanos() >= electedNanos ? OptionalInt.of(leader) : OptionalInt.empty();
    }

    @Override
    public int running() {
        return 3 - down.size();
    }

    @Override
    public long inject(PlacedFault placed) {
        Fault fault = placed.fault();
        int slot = placed.slot();
        // Otherwise, a request just before the fault could bear the same time, and count as served after it.
        sleep(Duration.ofMillis(1));
        if (fault.halts()) {
            down.add(slot);
        }
        if (slot == leader) {
            endTerm();
            leader = (leader + 1) % 3;
            electedNanos = nanos() + election.toNanos();
        }
        return nanos();
    }

    @Override
    public void undo(PlacedFault placed) {
        int slot = placed.slot();
        down.remove(slot);
    }

    @Override
    public boolean isBroken() {
        return accidents.stream().anyMatch(accident -> !accident.isRestarted());
    }

    @Override
    public long nanos() {
        return traffic.nanos();
    }

    @Override
    public void sleep(Duration time) {
        traffic.pass(time);
    }
}
