package io.ticketing.app.cli.base.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.FreePorts;
import io.ticketing.app.system.manual.ExampleNodes;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.testing.FaultyProxy;
import io.ticketing.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests commands that reach three real nodes only at addresses that the nodes do not advertise. */
@Tag("clusters")
class ForwardedClusterTest {
    private final List<FaultyProxy> proxies = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void closeProxies() throws IOException {
        for (FaultyProxy proxy : proxies) {
            proxy.close();
        }
    }

    @Test
    void acquireAndForceReleaseFindTheLeaderThroughTunnelsAndALoadBalancer() throws Exception {
        ClusterPlan plan = FreePorts.planOn(List.of(WireVersion.V0_3, WireVersion.V0_4), directory);
        try (ExampleNodes _ = ExampleNodes.startCluster(plan)) {
            HostPort balancer = TestPorts.next();
            proxies.add(FaultyProxy.onPort(balancer.port(), plan.clients()));
            // Each node is the first once, so at least two rounds start at a follower.
            for (int first = 0; first < 3; first++) {
                String key = "key" + first;
                String clients = tunnels(plan, first);
                String token = acquire(key, clients);
                new RunningCommand("force-release", key, "--yes", "--token", token, "-s", clients).assertExitCode(0);
                acquire(key, balancer.toString());
                acquire("other" + first, plan.addressList().replace("127.0.0.1", "localhost"));
            }
            acquireOnWire04ThroughALoadBalancer(plan);
        }
    }

    /** Uses the library, because a command would take the fingerprint from the environment of this process. */
    private void acquireOnWire04ThroughALoadBalancer(ClusterPlan plan) throws IOException {
        for (int first = 0; first < 3; first++) {
            List<HostPort> nodes = new ArrayList<>(plan.clients(WireVersion.V0_4));
            Collections.rotate(nodes, first);
            HostPort balancer = TestPorts.next();
            proxies.add(FaultyProxy.onPort(balancer.port(), nodes));
            try (NettyTicketingClient client = NettyTicketingClient.open(
                    ClientOptions.to(balancer).withIdentity(Optional.of(plan.fingerprint())))) {
                assertThat(client.acquire(new AcquireRequest(KeySet.of(Key.of("balanced" + first)), 20, 200, 1)))
                        .succeedsWithin(RunningCommand.TIMEOUT)
                        .isInstanceOf(AcquireOutcome.Granted.class);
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

    /** Forwards both ports of each node, and returns the client addresses in descending order of slots. */
    private String tunnels(ClusterPlan plan, int first) throws IOException {
        List<String> addresses = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            int slot = Math.floorMod(first - i, 3);
            HostPort near = freePair();
            proxies.add(FaultyProxy.onPort(near.port(), List.of(plan.client(slot))));
            proxies.add(FaultyProxy.onPort(near.observerByConvention().port(), List.of(plan.observer(slot))));
            addresses.add(near.toString());
        }
        return String.join(",", addresses);
    }

    private static HostPort freePair() {
        return Stream.generate(TestPorts::next)
                .limit(TestPorts.COUNT)
                .filter(client -> {
                    int observer = client.observerByConvention().port();
                    return observer < TestPorts.first() + TestPorts.COUNT && TestPorts.isFree(observer);
                })
                .findFirst()
                .orElseThrow();
    }
}
