package io.ticketing.app.drills.run;

import io.ticketing.app.drills.cluster.LeaderWatch;
import io.ticketing.app.drills.cluster.LeadershipTransfers;
import io.ticketing.app.drills.faults.ConfirmedTransfer;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.FaultInjector;
import io.ticketing.app.drills.results.DrillPlan;
import io.ticketing.app.drills.results.DrillRecord;
import io.ticketing.app.drills.results.DrillResults;
import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs each drill on its own thread. This class is thread-safe. */
public final class DrillRunner implements Drills {
    private static final long CLOSE_SECONDS = 15;

    private final LocalLab lab;
    private final Semaphore confirmations = new Semaphore(0);
    private @Nullable Thread running;

    public DrillRunner(LocalLab lab) {
        this.lab = lab;
    }

    @Override
    public Lab lab() {
        return lab;
    }

    @Override
    public DrillResults results() {
        return lab.results();
    }

    @Override
    public synchronized void start(DrillRequest request, DrillListener listener) {
        if (running != null && running.isAlive()) {
            listener.onEnd(new DrillOutcome.Failed(AppProblem.of("drill.running")));
            return;
        }
        confirmations.drainPermits();
        running = Thread.ofPlatform().daemon().name("drill").start(() -> listener.onEnd(end(request, listener)));
    }

    private DrillOutcome end(DrillRequest request, DrillListener listener) {
        try {
            results().add(run(request, listener));
            return new DrillOutcome.Done();
        } catch (InterruptedException stopped) {
            return new DrillOutcome.Stopped();
        } catch (IOException cannot) {
            return new DrillOutcome.Failed(Problem.from(cannot));
        }
    }

    private DrillRecord run(DrillRequest request, DrillListener listener) throws IOException, InterruptedException {
        DrillRequest.Cluster cluster = request.cluster();
        Optional<LabCluster> local = lab.at(cluster.observers());
        Optional<Problem> refusal = request.refusal(local.isPresent());
        if (refusal.isPresent()) {
            throw new ProblemException(refusal.get());
        }
        DrillPlan full = DrillPlan.of(request.fault(), request.workers(), request.keys(), request.afterSeconds());
        // Use a light load unless the drill injects the fault itself, into the local cluster. An operator can take
        // minutes, and an external cluster has real work to do.
        boolean isAutomatic = local.isPresent() && request.fault() != Fault.BY_HAND;
        DrillPlan plan = isAutomatic ? full : full.light();
        if (isAutomatic) {
            return inLab(local.get(), cluster, plan, listener);
        }
        local.ifPresent(there -> there.setManualDrillRunning(true));
        try {
            return withOperator(cluster, plan, listener);
        } finally {
            local.ifPresent(there -> there.setManualDrillRunning(false));
        }
    }

    private static DrillRecord inLab(
            LabCluster local, DrillRequest.Cluster cluster, DrillPlan plan, DrillListener listener)
            throws IOException, InterruptedException {
        local.awaitCaughtUp();
        try {
            return drill(cluster, local, plan, listener);
        } finally {
            // Clear the interrupt, so that even a stopped drill undoes its fault.
            var _ = Thread.interrupted();
            local.repair();
        }
    }

    private DrillRecord withOperator(DrillRequest.Cluster cluster, DrillPlan plan, DrillListener listener)
            throws IOException, InterruptedException {
        if (plan.fault() == Fault.TRANSFER) {
            LeadershipTransfers transfers = LeadershipTransfers.forAddresses(
                            cluster.clients().addresses())
                    .withIdentity(cluster.clients().identity());
            return drill(
                    cluster,
                    new ConfirmedTransfer(leader -> confirm(leader, listener), transfers::transferFrom),
                    plan,
                    listener);
        }
        ManualFailover manual = new ManualFailover(listener::onPrompt, confirmations);
        try (SharedTunnel tunnel = SharedTunnel.join(cluster.tunnel());
                LeaderWatch _ = LeaderWatch.open(
                        cluster.observers(),
                        tunnel.observerRoute(),
                        cluster.observerToken(),
                        cluster.clients().tls(),
                        manual)) {
            return drill(cluster, manual, plan, listener);
        }
    }

    private static DrillRecord drill(
            DrillRequest.Cluster cluster, FaultInjector faults, DrillPlan plan, DrillListener listener)
            throws IOException, InterruptedException {
        try (SharedTunnel tunnel = SharedTunnel.join(cluster.tunnel())) {
            Drill drill = new Drill(
                    cluster.clients(),
                    tunnel,
                    cluster.observers(),
                    cluster.observerToken(),
                    faults,
                    plan,
                    listener::onProgress);
            return drill.recordOf(drill.runAsTestTraffic(), cluster.name());
        }
    }

    private boolean confirm(int leaderSlot, DrillListener listener) throws InterruptedException {
        listener.onPrompt(Optional.of(new DrillStep(DrillStep.Kind.HAND_OVER, leaderSlot)));
        confirmations.acquire();
        listener.onPrompt(Optional.empty());
        return true;
    }

    @Override
    public void confirmStep() {
        confirmations.release();
    }

    @Override
    public synchronized void stop() {
        if (running != null) {
            running.interrupt();
        }
    }

    @Override
    public void close() {
        stop();
        Thread last;
        synchronized (this) {
            last = running;
        }
        if (last != null) {
            try {
                last.join(TimeUnit.SECONDS.toMillis(CLOSE_SECONDS));
            } catch (InterruptedException hurried) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
