package io.ticketing.app.cli;

import io.ticketing.app.localcluster.ClusterPlan;
import io.ticketing.app.localcluster.FreePorts;
import io.ticketing.app.localcluster.LocalCluster;
import io.ticketing.app.localcluster.NodeEvents;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests commands that reach three real nodes only at addresses that the nodes do not advertise. */
@Tag("clusters")
class ForwardedClusterTest {
    private final List<Forwarder> forwarders = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void closeForwarders() throws IOException {
        for (Forwarder forwarder : forwarders) {
            forwarder.close();
        }
    }

    @Test
    void acquireAndForceReleaseFindTheLeaderThroughTunnelsAndALoadBalancer() throws Exception {
        ClusterPlan plan = FreePorts.planOn(WireVersion.V0_3, directory);
        try (LocalCluster cluster = new LocalCluster(plan, new NodeEvents() {})) {
            cluster.start();
            cluster.awaitCaughtUp(ObserverToken.NONE, RunningCommand.TIMEOUT);
            String balancer = forward(plan.clients());
            // Each node is the first once, so at least two rounds start at a follower.
            for (int first = 0; first < 3; first++) {
                String key = "key" + first;
                String clients = tunnels(first, plan::client);
                String token = acquire(key, clients);
                new RunningCommand(
                                "force-release",
                                key,
                                "--yes",
                                "--token",
                                token,
                                "-s",
                                clients,
                                "--observer",
                                tunnels(first, plan::observer))
                        .assertExitCode(0);
                acquire(key, balancer);
                acquire("other" + first, plan.addressList().replace("127.0.0.1", "localhost"));
            }
        }
    }

    /** Returns the fencing token. */
    private static String acquire(String key, String servers) {
        return new RunningCommand("acquire", key, "--wait", "20", "--lease", "200", "-s", servers)
                .assertExitCode(0)
                .out()
                .strip();
    }

    /** Returns the addresses of one tunnel for each node, in descending order of slots. */
    private String tunnels(int first, IntFunction<HostPort> port) throws IOException {
        List<String> addresses = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            addresses.add(forward(List.of(port.apply(Math.floorMod(first - i, 3)))));
        }
        return String.join(",", addresses);
    }

    private String forward(List<HostPort> targets) throws IOException {
        forwarders.add(new Forwarder(targets));
        return forwarders.getLast().address().toString();
    }
}
