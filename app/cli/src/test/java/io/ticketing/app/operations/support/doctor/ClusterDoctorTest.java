package io.ticketing.app.operations.support.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.FreePorts;
import io.ticketing.app.system.manual.ExampleNodes;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.WireVersion;
import io.ticketing.tls.ClientTls;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the doctor against real nodes. */
@Tag("clusters")
class ClusterDoctorTest {
    @TempDir
    private Path directory;

    private static List<DoctorResult> examine(ClusterPlan plan, List<String> addresses) throws Exception {
        DoctorRequest question = new DoctorRequest(
                addresses,
                List.of(),
                ClientToken.NONE,
                ObserverToken.NONE,
                Optional.of(plan.fingerprint()),
                new ClientTls.Off(),
                Duration.ofSeconds(10));
        return new Doctor(question, InstantSource.system()).examine();
    }

    @Test
    void nodesAreComparedAndAWrongOrderOrAMissingNodeIsSeen() throws Exception {
        ClusterPlan plan = FreePorts.planOn(WireVersion.V0_4, directory);
        List<String> addresses = List.of(plan.addressList(WireVersion.V0_4).split(","));
        try (ExampleNodes nodes = ExampleNodes.startCluster(plan)) {
            List<DoctorResult> sound = examine(plan, addresses);
            assertThat(sound).hasSize(4);
            assertThat(sound)
                    .allSatisfy(one -> assertThat(one.count(CheckStatus.FAILED)).isZero());
            assertThat(sound.getLast().steps())
                    .extracting(CheckResult::name)
                    .containsExactly("members", "leader", "state", "requests", "journal", "settings");

            assertThat(examine(plan, addresses.subList(0, 1)).getFirst().steps())
                    .filteredOn(step -> step.name().equals("requests"))
                    .extracting(CheckResult::verdict)
                    .containsExactly(CheckStatus.WARNED);

            List<DoctorResult> wrongOrder = examine(plan, addresses.reversed());
            assertThat(wrongOrder.getLast().steps().getFirst().detail())
                    .contains("but you gave [")
                    .contains("are configured with the addresses");

            nodes.stop(2);
            List<DoctorResult> withoutOne = examine(plan, addresses);
            assertThat(withoutOne.get(2).count(CheckStatus.FAILED)).isOne();
            assertThat(withoutOne.getLast().steps())
                    .extracting(CheckResult::verdict)
                    .containsOnly(CheckStatus.PASSED);
        }
    }
}
