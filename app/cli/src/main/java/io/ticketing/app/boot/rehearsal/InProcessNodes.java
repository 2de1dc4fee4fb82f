package io.ticketing.app.boot.rehearsal;

import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.DataRemoval;
import io.ticketing.app.drills.cluster.TemporaryCluster;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ConfigOutcome;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.ServerConfigReader;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs a cluster of three nodes in this process and deletes their data on close. This class is not thread-safe. */
final class InProcessNodes implements AutoCloseable {
    private static final int SIZE = 3;

    /** These nodes may run beside the user's, and must not take a port that one of those needs for its restart. */
    private static final int FIRST_PORT = 32_461;

    private final ClusterPlan plan;
    private final List<TicketingServer> servers = new ArrayList<>();

    private InProcessNodes(ClusterPlan plan) {
        this.plan = plan;
    }

    static InProcessNodes start() throws IOException {
        InProcessNodes nodes = new InProcessNodes(TemporaryCluster.freePlan(
                SIZE,
                List.of(WireVersion.V0_4, WireVersion.V0_3),
                FIRST_PORT,
                false,
                Files.createTempDirectory("ticketing-rehearsal-")));
        try {
            for (int slot = 0; slot < SIZE; slot++) {
                nodes.servers.add(nodes.start(slot));
            }
            return nodes;
        } catch (IOException cannot) {
            nodes.close();
            throw cannot;
        }
    }

    ClusterPlan plan() {
        return plan;
    }

    void restart(int slot) throws IOException {
        servers.get(slot).close();
        servers.set(slot, start(slot));
    }

    private TicketingServer start(int slot) throws IOException {
        return switch (TicketingServer.start(configOf(slot))) {
            case StartOutcome.Started(TicketingServer server) -> server;
            case StartOutcome.Failed(String sentence, boolean _) -> throw new IOException(sentence);
        };
    }

    private ServerConfig configOf(int slot) throws IOException {
        ServerFlags flags = ServerFlags.NONE
                .with(ServerSettings.SELF, plan.client(slot).toString())
                .with(ServerSettings.PEERS, plan.peers())
                .with(ServerSettings.METRICS, "127.0.0.1:0")
                .with(
                        ServerSettings.DATA_DIRECTORY,
                        plan.directory().resolve("node-" + slot).toString());
        Map<String, String> identity =
                Map.of(IdentityFingerprint.VARIABLE, plan.fingerprint().toString());
        return switch (ServerConfigReader.read(Optional.empty(), identity, flags)) {
            case ConfigOutcome.Valid valid -> valid.config();
            case ConfigOutcome.Invalid invalid ->
                throw new IOException(invalid.problems().getFirst().toString());
        };
    }

    @Override
    public void close() {
        servers.forEach(TicketingServer::close);
        try {
            DataRemoval.deleteRecursively(plan.directory());
        } catch (IOException left) {
            // The operating system cleans up its temporary directory.
        }
    }
}
