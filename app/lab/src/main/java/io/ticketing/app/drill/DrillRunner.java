package io.ticketing.app.drill;

import io.ticketing.app.localcluster.ClusterPlan;
import io.ticketing.app.localcluster.TemporaryCluster;
import io.ticketing.app.localcluster.Transfers;
import io.ticketing.app.state.Safeguards;
import io.ticketing.app.words.AppProblem;
import io.ticketing.client.ClientOptions;
import io.ticketing.observer.ObserverToken;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs drills on a thread of their own. Thread-safe. */
public final class DrillRunner implements Drills {
    private static final long CLOSE_SECONDS = 15;

    private final Semaphore signs = new Semaphore(0);
    private @Nullable Thread running;

    /** Nothing runs yet. */
    public DrillRunner() {}

    @Override
    public synchronized void start(DrillOrder order, DrillListener listener) {
        if (running != null && running.isAlive()) {
            listener.ended(new DrillEnd.Failed(AppProblem.of("drill.running")));
            return;
        }
        signs.drainPermits();
        running = Thread.ofPlatform().daemon().name("drill").start(() -> listener.ended(end(order, listener)));
    }

    private DrillEnd end(DrillOrder order, DrillListener listener) {
        try {
            return new DrillEnd.Done(run(order, listener));
        } catch (InterruptedException stopped) {
            return new DrillEnd.Stopped();
        } catch (IOException cannot) {
            return new DrillEnd.Failed(Problem.from(cannot));
        }
    }

    private DrillResult run(DrillOrder order, DrillListener listener) throws IOException, InterruptedException {
        listener.at(DrillMoment.before(DrillPhase.STARTING));
        return switch (order.place()) {
            case DrillOrder.Own own -> onItsOwn(order, own, listener);
            case DrillOrder.Running there -> onTheirs(order, there, listener);
        };
    }

    private DrillResult onItsOwn(DrillOrder order, DrillOrder.Own own, DrillListener listener)
            throws IOException, InterruptedException {
        boolean cuttable = order.fault().isCut();
        try (TemporaryCluster started = TemporaryCluster.start(own.nodes(), WireVersion.V0_4, cuttable)) {
            started.awaitWhole();
            ClusterPlan plan = started.cluster().plan();
            ClientOptions clients = plan.clientOptions();
            Transfers transfers = Transfers.in(plan);
            FaultInjector faults = order.fault() == Fault.BY_HAND
                    ? FaultInjector.byHand(leader -> awaitSign(leader, listener))
                    : new LocalFaults(started.cluster(), transfers::awayFrom);
            return new Drill(clients, plan.observers(), ObserverToken.NONE, faults, order.plan(), listener::at).run();
        }
    }

    private DrillResult onTheirs(DrillOrder order, DrillOrder.Running there, DrillListener listener)
            throws IOException, InterruptedException {
        if (!there.safeguards().equals(Safeguards.USUAL)) {
            throw new ProblemException(AppProblem.of("drill.spared"));
        }
        Transfers transfers = Transfers.among(there.clients().addresses());
        FaultInjector faults =
                switch (order.fault()) {
                    case BY_HAND -> FaultInjector.byHand(leader -> awaitSign(leader, listener));
                    case TRANSFER ->
                        new TransferAsked(
                                leader -> {
                                    awaitSign(leader, listener);
                                    return true;
                                },
                                transfers::awayFrom);
                    case SIGTERM, SIGKILL, PAUSE, CUT, CUT_PEERS, CUT_SENDING, CUT_HEARING, CUT_CLIENTS ->
                        throw new ProblemException(AppProblem.of("drill.theirs"));
                };
        return new Drill(there.clients(), there.observers(), there.observerToken(), faults, order.plan(), listener::at)
                .run();
    }

    private void awaitSign(int leaderSlot, DrillListener listener) throws InterruptedException {
        listener.asks(leaderSlot);
        signs.acquire();
    }

    @Override
    public void sign() {
        signs.release();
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
