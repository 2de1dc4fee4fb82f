package io.ticketing.app.drills.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.config.Listener;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterPlanTest {
    @Test
    void theNodesNumberTheirTokensAsInProductionWhateverTheEnvironmentSays() {
        ClusterPlan plan = new ClusterPlan(
                3, List.of(WireVersion.V0_3), 7_000, Path.of("data"), IdentityFingerprint.parse("cd".repeat(32)));

        assertThat(plan.arguments(0)).doesNotContain("--consecutive-tokens");
        assertThat(NodeProcessLauncher.NOT_INHERITED).contains("TICKETING_CONSECUTIVE_TOKENS");
    }

    @Test
    void listenerOptionsGoToThePortsOfWire03Only() {
        ClusterPlan plan = new ClusterPlan(
                        3,
                        List.of(WireVersion.V0_3, WireVersion.V0_4),
                        7_000,
                        Path.of("data"),
                        IdentityFingerprint.parse("cd".repeat(32)))
                .withOptions(new Listener.Options(Listener.WaitZero.SPECIFICATION, Listener.Retry.RECLAIM));

        assertThat(plan.arguments(1))
                .containsSequence("--listen", "0.3=127.0.0.1:7001,retry=reclaim", "--listen", "0.4=127.0.0.1:7011");
        assertThat(plan.withCuts().arguments(1)).contains("0.3=127.0.0.1:7301,retry=reclaim");
    }
}
