package io.ticketing.app.boot.rehearsal;

import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.LeadershipTransfers;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.NodeEvents;
import io.ticketing.app.drills.faults.ConfirmedTransfer;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.results.DrillPlan;
import io.ticketing.app.drills.run.Drill;
import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.client.ClientOptions;
import io.ticketing.observer.ObserverToken;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Starts a cluster in this process and transfers leadership from node to node under load. */
final class LeadershipRotation implements Runnable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration BEFORE = Duration.ofMillis(800);
    private static final Duration AFTER = Duration.ofMillis(700);
    private static final DrillPlan TRANSFER = new DrillPlan(Fault.TRANSFER, 16, 8, 10, 3, BEFORE, AFTER, Duration.ZERO);

    private Optional<String> problem = Optional.of("The run did not finish.");

    /** Returns why the run failed, if it did. Call it after {@link #run} has returned. */
    Optional<String> problem() {
        return problem;
    }

    @Override
    public void run() {
        try (InProcessNodes nodes = InProcessNodes.start()) {
            ClusterPlan plan = nodes.plan();
            new LocalCluster(plan, new NodeEvents() {}).awaitCaughtUp(ObserverToken.NONE, TIMEOUT);
            for (int i = 0; i < plan.size(); i++) {
                handOver(plan);
            }
            problem = Optional.empty();
        } catch (IOException cannot) {
            problem = Optional.of(String.valueOf(cannot.getMessage()));
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private static void handOver(ClusterPlan plan) throws IOException, InterruptedException {
        ClientOptions clients = plan.clientOptions();
        ConfirmedTransfer transfer = new ConfirmedTransfer(_ -> true, LeadershipTransfers.forPlan(plan)::transferFrom);
        var _ = new Drill(
                        clients, SharedTunnel.DIRECT, plan.observers(), ObserverToken.NONE, transfer, TRANSFER, _ -> {})
                .run();
    }
}
