package io.ticketing.app.drills.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.WireVersion;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeadershipTransfersTest {
    @Test
    void aFailedTransferIsExplainedInBothLanguages(@TempDir Path folder) {
        LeadershipTransfers withoutNodes = LeadershipTransfers.forPlan(FreePorts.planOn(WireVersion.V0_3, folder));

        assertThatThrownBy(() -> withoutNodes.transferFrom(0))
                .hasMessageStartingWith("No node of this cluster answers.")
                .satisfies(failed -> assertThat(Problem.from(failed).in(Locale.GERMAN))
                        .startsWith("Kein Knoten dieses Clusters antwortet."));
    }
}
