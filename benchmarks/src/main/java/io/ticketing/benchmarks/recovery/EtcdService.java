package io.ticketing.benchmarks.recovery;

import io.ticketing.benchmarks.EtcdPlan;
import io.ticketing.protocol.HostPort;
import java.nio.file.Path;
import java.util.List;

/** etcd, with the settings under which it recovers soonest. */
final class EtcdService implements Service {
    private static final int FIRST_PORT = 24_901;

    private static final List<String> RECOVERY_FLAGS = List.of(
            "--election-timeout=" + ELECTION_TIMEOUT_MILLIS,
            // Without a pre-vote, which is off in etcd 3.4, a node that starts can depose a working leader.
            "--pre-vote=true",
            // A node that starts replays its log since the last snapshot, and indexes every revision that it has kept.
            "--snapshot-count=10000",
            "--auto-compaction-mode=periodic",
            "--auto-compaction-retention=10s");

    private final EtcdPlan plan;
    private final Purpose purpose;

    EtcdService(String program, Purpose purpose, Path directory) {
        this.plan = new EtcdPlan(program, FIRST_PORT, directory);
        this.purpose = purpose;
    }

    @Override
    public ProcessBuilder node(int slot) {
        ProcessBuilder node = new ProcessBuilder();
        node.command().addAll(plan.command(slot));
        if (purpose == Purpose.KILLS) {
            node.command().addAll(RECOVERY_FLAGS);
        }
        return node;
    }

    @Override
    public HostPort raftAddress(int slot) {
        return plan.peer(slot);
    }

    @Override
    public HostPort statusAddress(int slot) {
        return plan.client(slot);
    }

    @Override
    public Watch watch(int slot) {
        return new EtcdWatch(plan.clientUrls().get(slot));
    }

    @Override
    public HoldingLoad startLoad(Workspace workspace, Ledger ledger) {
        return new EtcdHolds(plan.clientUrls(), ledger);
    }

    @Override
    public List<String> coldClientArguments() {
        return List.of("etcd", String.join(",", plan.clientUrls()));
    }
}
