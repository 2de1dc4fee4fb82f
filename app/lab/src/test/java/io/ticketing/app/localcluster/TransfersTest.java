package io.ticketing.app.localcluster;

import java.nio.file.Path;
import io.ticketing.protocol.WireVersion;
import io.ticketing.problem.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import java.util.Locale;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
class TransfersTest {
@Test
void aFailedHandOverIsExplainedInEitherLanguage(@TempDir Path folder) {
Transfers withoutNodes = Transfers.in(FreePorts.planOn(WireVersion.V0_3, folder));

assertThatThrownBy(() -> withoutNodes.awayFrom(0)).hasMessageStartingWith("No node of this cluster answers.")
.satisfies(failed -> assertThat(Problem.from(failed).in(Locale.GERMAN)).startsWith("Kein Knoten dieses Clusters antwortet."));
}
}
