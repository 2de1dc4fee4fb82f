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
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.time.Duration;

/**
 * The training run for the JVM's AOT cache of servers. It starts a cluster in this process, restarts a node, and transfers
 * leadership under load on each wire. The cached classes and method profiles speed up a node's start, and also its first
 * takeover as leader, during which clients wait.
 */
final class ServerRehearsal {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration BEFORE = Duration.ofMillis(800);
    private static final Duration AFTER = Duration.ofMillis(700);
    private static final DrillPlan TRANSFER = new DrillPlan(Fault.TRANSFER, 16, 8, 10, 3, BEFORE, AFTER, Duration.ZERO);

    private ServerRehearsal() {}

    static void run() throws IOException, InterruptedException {
        try (InProcessNodes nodes = InProcessNodes.start()) {
            ClusterPlan plan = nodes.plan();
            handOver(plan, WireVersion.V0_3);
            nodes.restart(0);
            handOver(plan, WireVersion.V0_4);
        }
    }

    private static void handOver(ClusterPlan plan, WireVersion wire) throws IOException, InterruptedException {
        new LocalCluster(plan, new NodeEvents() {}).awaitCaughtUp(ObserverToken.NONE, TIMEOUT);
        ClientOptions clients = plan.clientOptions(wire);
        ConfirmedTransfer transfer = new ConfirmedTransfer(_ -> true, LeadershipTransfers.forPlan(plan)::transferFrom);
        var _ = new Drill(
                        clients, SharedTunnel.DIRECT, plan.observers(), ObserverToken.NONE, transfer, TRANSFER, _ -> {})
                .run();
    }
}
