package io.ticketing.app.drills.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.LocalFaults;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Simulates a system that cannot pause a process, such as Windows or a minimal container. */
final class NoPausesTest {
    private static final String MESSAGE = "Nodes cannot be paused here.";

    @TempDir
    private Path directory;

    private LocalCluster cluster;

    @BeforeEach
    void startANode() throws IOException {
        cluster = new LocalCluster(FreePorts.planOn(WireVersion.V0_4, directory), new NodeEvents() {}, (_, _) -> {
            throw new IOException(MESSAGE);
        });
        cluster.node(0).start();
    }

    @AfterEach
    void kill() throws InterruptedException {
        cluster.node(0).kill();
        cluster.node(0).awaitExit(10);
    }

    @Test
    void closingStillStopsTheNodes() {
        cluster.close();
        assertThat(cluster.node(0).isRunning()).isFalse();
    }

    @Test
    void aPauseFaultFailsWithAMessageAndOtherFaultsAreRepaired() {
        LocalFaults faults = new LocalFaults(cluster, _ -> 0);
        assertThatThrownBy(() -> faults.begin(PlacedFault.of(Fault.PAUSE, 0)))
                .isInstanceOf(IOException.class)
                .hasMessage(MESSAGE);
        assertThatCode(() -> {
                    faults.begin(PlacedFault.of(Fault.TRANSFER, 0));
                    faults.repair();
                })
                .doesNotThrowAnyException();
    }
}
