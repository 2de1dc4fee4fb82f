package io.ticketing.app.drills.byhand;

import io.ticketing.app.drills.plans.FaultPlan;
import io.ticketing.app.drills.plans.PlanClock;
import io.ticketing.app.drills.plans.PlanRepeater;
import io.ticketing.app.drills.plans.RepeatedPlan;
import io.ticketing.app.drills.plans.RequestDesk;
import io.ticketing.app.drills.run.LocalLab;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.IntentRunner;
import io.ticketing.app.operations.action.MarkSources;
import io.ticketing.app.operations.action.Sandbox;
import io.ticketing.app.operations.action.audit.AuditTrail;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.TcpNetwork;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.state.clients.HandOwners;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;

/** Plays a plan without a window, through the same store and request sender that the console has. */
public final class UnattendedTest {
    /** The test clients go on for some seconds after the last fault, and then need time to check their replies. */
    private static final Duration MAX_CHECK = Duration.ofMinutes(2);

    private static final Duration POLL = Duration.ofMillis(200);

    private final LocalLab lab;
    private final Sandbox sandbox;
    private final TestRecorder recorder = new TestRecorder(System.nanoTime());

    /** Prepares a test. The sandbox must start its clusters with this lab, and is closed when the test ends. */
    public UnattendedTest(LocalLab lab, Sandbox sandbox) {
        this.lab = lab;
        this.sandbox = sandbox;
    }

    /**
     * Starts a cluster, plays the plan on it, and stops it.
     *
     * @param name the plan's file, for messages
     * @throws IOException with a message for the user
     */
    public TestRecord play(FaultPlan plan, String name, long seed) throws IOException, InterruptedException {
        // The cluster is thrown away, so the user's audit file has no use for its requests.
        AuditTrail audit = AuditTrail.ofThisProcess(_ -> Optional.empty(), _ -> {});
        try (Store store = new Store(System::nanoTime);
                IntentRunner runner = new IntentRunner(
                        store,
                        new TcpNetwork(Optional.empty()),
                        sandbox,
                        System::nanoTime,
                        audit,
                        new MarkSources(false))) {
            Target target = lab.start(plan.cluster(0));
            store.listen(this::follow);
            runner.run(new Intent.Connect(target));
            while (store.state().target().isEmpty()) {
                Thread.sleep(POLL);
            }
            RequestDesk desk = new RequestDesk(store::state, runner::run, HandOwners.source(new Random(seed)));
            RepeatedPlan result =
                    new PlanRepeater(plan, seed, lab.controls().orElseThrow(), desk, PlanClock.SYSTEM).play(name);
            long deadlineNanos = System.nanoTime() + MAX_CHECK.toNanos();
            while (!record(result).unchecked().isEmpty() && System.nanoTime() - deadlineNanos < 0) {
                Thread.sleep(POLL);
            }
            return record(result);
        }
    }

    private synchronized void follow(ConsoleState state, Changes changes) {
        if (state.nodes().isCluster()) {
            recorder.accept(state, changes.events(), changes.missedEvents(), System.nanoTime());
            followLab();
        }
    }

    private void followLab() {
        recorder.follow(Optional.of(lab), Optional.empty(), lab.results().all(), System.nanoTime());
    }

    private synchronized TestRecord record(RepeatedPlan result) {
        followLab();
        recorder.repeated(result);
        return recorder.record(new ClockMapping(System.nanoTime(), System.currentTimeMillis()));
    }
}
