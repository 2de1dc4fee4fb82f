package io.ticketing.benchmarks.recovery;

import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.LeaderWatch;
import io.ticketing.benchmarks.LaunchedNodes;
import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.config.ServerSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Ticketing, started through a launcher. */
final class TicketingService implements Service {
    private static final int FIRST_PORT = 24_225;

    private final String launcher;
    private final Purpose purpose;
    private final ClusterPlan plan;

    TicketingService(String launcher, Purpose purpose, Path directory) {
        this.launcher = launcher;
        this.purpose = purpose;
        WireVersion wire = purpose == Purpose.KILLS ? WireVersion.V0_3 : WireVersion.V0_4;
        plan = new ClusterPlan(SIZE, List.of(wire), FIRST_PORT, directory, IdentityFingerprint.parse("5".repeat(64)));
    }

    @Override
    public ProcessBuilder node(int slot) {
        ProcessBuilder node = LaunchedNodes.command(launcher, plan, slot);
        if (purpose == Purpose.KILLS) {
            node.command().addAll(List.of("--listen", "0.3=" + plan.client(slot) + ",retry=reclaim"));
            node.environment().put(ServerSettings.ELECTION_TIMEOUT.variable(), String.valueOf(ELECTION_TIMEOUT_MILLIS));
        }
        return node;
    }

    @Override
    public HostPort raftAddress(int slot) {
        return plan.raft(slot);
    }

    @Override
    public HostPort statusAddress(int slot) {
        return plan.observer(slot);
    }

    @Override
    public Watch watch(int slot) {
        Reports reports = new Reports();
        LeaderWatch session = LeaderWatch.open(List.of(plan.observer(slot)), ObserverToken.NONE, plan.tls(), reports);
        return new Watch() {
            @Override
            public NodeStatus status() {
                return reports.latest;
            }

            @Override
            public void close() {
                session.close();
            }
        };
    }

    /** Keeps the latest of the reports that a node sends every 50 ms. */
    private static final class Reports implements LeaderWatch.Listener {
        private volatile NodeStatus latest = NodeStatus.SILENT;

        @Override
        public void onLeader(int slot, long term, long atNanos) {}

        @Override
        public void onStatus(int slot, NodeFigures node, long atNanos) {
            boolean leads = node.getRole() == Role.ROLE_LEADER;
            // A node that may not vote yet names no leader.
            boolean follows = node.getRole() == Role.ROLE_FOLLOWER && node.getLeaderSlot() >= 0;
            latest = new NodeStatus(leads || follows, leads, node.getCommitIndex(), node.getAppliedIndex());
        }
    }

    @Override
    public HoldingLoad startLoad(Workspace workspace, Ledger ledger) throws IOException {
        return CrateHolds.start(workspace, plan.addressList(), ledger);
    }

    @Override
    public List<String> coldClientArguments() {
        return List.of("ticketing", plan.addressList(), plan.fingerprint().toString());
    }
}
