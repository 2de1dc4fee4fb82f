package io.ticketing.app.system.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.FreePorts;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.NodeEvents;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import io.ticketing.testing.FaultyProxy;
import io.ticketing.testing.Transfer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests waits that time out, because the published Rust client 0.4.0 closes a connection on which a reply is late. That
 * client uses the real clock, so the machine must not stall.
 */
@Tag("failures")
final class EndingWaitsInteropTest {
    @BeforeAll
    static void buildTheClient() throws Exception {
        RustClient.build();
    }

    @Test
    void timedOutWaitsAbortNoOtherWaitOnLoopback() throws Exception {
        try (SingleServer server = new SingleServer(WireVersion.V0_4, Optional.empty())) {
            assertNoneIsCut(server.address().toString(), Map.of());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {25, 50})
    void timedOutWaitsAbortNoOtherWaitOfADistantClient(int millisEachWay) throws Exception {
        try (SingleServer server = new SingleServer(WireVersion.V0_4, Optional.empty());
                FaultyProxy proxy = distant(server.address(), millisEachWay)) {
            assertNoneIsCut(proxy.address().toString(), Map.of());
        }
    }

    @Test
    void timedOutWaitsAbortNoOtherWaitOnADistantCluster(@TempDir Path directory) throws Exception {
        ClusterPlan plan = FreePorts.planOn(WireVersion.V0_4, directory);
        try (LocalCluster cluster = new LocalCluster(plan, new NodeEvents() {});
                FaultyProxy first = distant(plan.client(0), 25);
                FaultyProxy second = distant(plan.client(1), 25);
                FaultyProxy third = distant(plan.client(2), 25)) {
            cluster.start();
            cluster.awaitCaughtUp(ObserverToken.NONE, Duration.ofMinutes(2));
            assertNoneIsCut(
                    first.address() + "," + second.address() + "," + third.address(),
                    Map.of(IdentityFingerprint.VARIABLE, plan.fingerprint().toString()));
        }
    }

    private static FaultyProxy distant(HostPort server, int millisEachWay) throws IOException {
        Transfer late = Transfer.delayed(Duration.ofMillis(millisEachWay));
        return FaultyProxy.to(server, late, late);
    }

    private static void assertNoneIsCut(String address, Map<String, String> environment) throws Exception {
        assertThat(Run.of(120, environment, RustClient.PROGRAM, "waits", address)
                        .output()
                        .strip())
                .isEqualTo("0 of 1000 long waits cut, 0 of 125 keys left locked");
    }
}
