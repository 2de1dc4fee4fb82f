package io.ticketing.benchmarks.arrival;

import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.benchmarks.LaunchedNodes;
import io.ticketing.benchmarks.Loopback;
import io.ticketing.benchmarks.ServerProcesses;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;

/** Kills the node with the built-in monitor twice, and measures how long the journal of three nodes is unwatched. */
final class Handover {
    private static final int FIRST_PORT = 31_225;

    private Handover() {}

    static void measure(String launcher) throws IOException, InterruptedException {
        System.out.println("three nodes, after kill -9 of the node with the monitor");
        ClusterPlan plan = new ClusterPlan(
                3,
                List.of(WireVersion.V0_3),
                FIRST_PORT,
                ArrivalBenchmark.WORK,
                IdentityFingerprint.parse("5".repeat(64)));
        Loopback.checkFree(plan.addresses().toList());
        Map<String, Process> nodes = new HashMap<>();
        Target target = new Target("", plan.clients().stream().map(Endpoint::at).toList(), Tokens.NONE);
        try (JournalReader reader = new JournalReader(target)) {
            for (int slot = 0; slot < plan.size(); slot++) {
                nodes.put(
                        NodeState.nameOf(slot),
                        LaunchedNodes.command(launcher, plan, slot)
                                .redirectErrorStream(true)
                                .redirectOutput(ProcessBuilder.Redirect.appendTo(ServerProcesses.LOG))
                                .start());
            }
            Journal journal = awaitNewWatch(reader, Journal.NONE);
            for (String figure : List.of("the journal is unwatched", "  and without a majority")) {
                long killedNanos = System.nanoTime();
                Objects.requireNonNull(nodes.get(journal.judge().orElseThrow().getNode()))
                        .destroyForcibly();
                journal = awaitNewWatch(reader, journal);
                Arrival.print(figure, Arrival.seconds(OptionalDouble.of((System.nanoTime() - killedNanos) / 1e9), 10));
            }
        } finally {
            nodes.values().forEach(node -> node.destroyForcibly().onExit().join());
        }
    }

    /** A monitor begins a period of watching when it sees the locks, or has found the outage. */
    private static Journal awaitNewWatch(JournalReader reader, Journal before)
            throws IOException, InterruptedException {
        int watches = before.of(JournalEntry.KindCase.WATCH).size();
        return reader.await(
                        state -> state.journal().judge().isPresent()
                                && state.journal()
                                                .of(JournalEntry.KindCase.WATCH)
                                                .size()
                                        > watches,
                        "is not watched")
                .journal();
    }
}
