package io.ticketing.app.drills.application;

import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.LocalNode;
import io.ticketing.app.drills.cluster.NodeFailure;
import io.ticketing.app.drills.faults.LocalFaults;
import io.ticketing.app.drills.faults.NodeControl;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.run.RoleLog;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** The nodes of a local cluster, for the player of a plan. Use it from one thread. */
final class DrillNodes implements NodeControl {
    private static final long EXIT_SECONDS = 10;

    private final LocalCluster cluster;
    private final LocalFaults faults;
    private final RoleLog roles;
    private final NodeSupervisor supervisor;

    DrillNodes(LocalCluster cluster, LocalFaults faults, RoleLog roles, Consumer<NodeAccident> listener) {
        this.cluster = cluster;
        this.faults = faults;
        this.roles = roles;
        this.supervisor = new NodeSupervisor(cluster.plan().size(), new Processes(), System.nanoTime(), listener);
    }

    List<NodeAccident> accidents() {
        return supervisor.accidents();
    }

    @Override
    public OptionalInt leader() {
        return roles.leaderAt(System.nanoTime());
    }

    @Override
    public int running() {
        return roles.runningAt(System.nanoTime());
    }

    @Override
    public long inject(PlacedFault fault) throws IOException {
        return faults.begin(fault);
    }

    @Override
    public void undo(PlacedFault fault) throws IOException, InterruptedException {
        faults.undo(fault);
    }

    @Override
    public void tend() throws InterruptedException {
        supervisor.look(System.nanoTime());
    }

    @Override
    public boolean isBroken() {
        return supervisor.hasGivenUp();
    }

    private final class Processes implements NodeSupervisor.Nodes {
        @Override
        public boolean isDisabled(int node) {
            return faults.active().stream()
                    .filter(placed -> placed.hits(node))
                    .map(PlacedFault::fault)
                    .anyMatch(fault -> fault.halts() || fault.isDiskFault());
        }

        @Override
        public Optional<NodeFailure> failure(int node) {
            return cluster.node(node).failure();
        }

        @Override
        public boolean hasReportedSince(int node, long nanos) {
            return roles.spans().stream().anyMatch(span -> span.node() == node && span.toNanos() - nanos >= 0);
        }

        @Override
        public void restart(int node) throws IOException, InterruptedException {
            LocalNode process = cluster.node(node);
            process.kill();
            var _ = process.awaitExit(EXIT_SECONDS);
            process.start();
        }
    }
}
