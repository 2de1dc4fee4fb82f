package io.ticketing.app.drills.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a local cluster says and leaves behind when its nodes or its owner fail. */
@Tag("clusters")
@Timeout(180)
final class FailingClusterTest {
    @TempDir
    private Path directory;

    @Test
    void aNodeThatCannotStartEndsTheWaitAndIsQuoted() throws IOException {
        ClusterPlan plan = FreePorts.planOn(WireVersion.V0_4, directory);
        Files.createFile(directory.resolve("node-1"));
        try (LocalCluster cluster = new LocalCluster(plan, new NodeEvents() {})) {
            cluster.start();

            assertThatThrownBy(() -> cluster.awaitCaughtUp(ObserverToken.NONE, Duration.ofHours(1)))
                    .hasMessageStartingWith("Node 1 exited with code ")
                    .hasMessageContaining(directory.resolve("node-1").toString());
        }
    }

    @Test
    void theCommandFailsWhenAllItsNodesHaveDied() throws Exception {
        int port = FreePorts.planOn(WireVersion.V0_4, directory).firstPort();
        Process owner = NodeProcessLauncher.with(List.of("cluster", "--port", Integer.toString(port)))
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(owner.inputReader().lines().anyMatch(line -> line.startsWith("clients of wire")))
                    .isTrue();

            owner.children().forEach(ProcessHandle::destroyForcibly);

            assertThat(owner.inputReader().lines()).anyMatch(line -> line.contains("All nodes have exited."));
            assertThat(owner.waitFor()).isEqualTo(10);
        } finally {
            owner.destroy();
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "The printed command needs a POSIX shell.")
    @Tag("long")
    void aKilledNodeServesAgainAfterThePrintedCommand() throws Exception {
        int port = FreePorts.planOn(WireVersion.V0_4, directory).firstPort();
        String data = directory.resolve("Ann's data").toString();
        Process owner = NodeProcessLauncher.with(
                        List.of("cluster", "--port", Integer.toString(port), "--data-dir", data))
                .redirectErrorStream(true)
                .start();
        try {
            String killed = restOfLine(owner, "node 1 serves, process ");
            Path leftOver = Files.createFile(Path.of(data, "start-node-1"));
            ProcessHandle.of(Long.parseLong(killed)).orElseThrow().destroyForcibly();

            String command = restOfLine(owner, "To start node 1 again, create this file from another terminal: ");
            assertThat(leftOver).doesNotExist();
            assertThat(new ProcessBuilder("sh", "-c", command).start().waitFor())
                    .isZero();

            assertThat(restOfLine(owner, "node 1 serves, process ")).isNotEqualTo(killed);
        } finally {
            owner.toHandle().destroy();
        }
        assertThat(owner.waitFor()).isZero();
    }

    private static String restOfLine(Process process, String words) {
        String line = process.inputReader()
                .lines()
                .filter(each -> each.contains(words))
                .findFirst()
                .orElseThrow();
        return line.substring(line.indexOf(words) + words.length());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows cannot pause a node.")
    @Tag("long")
    void killingTheOwnerLeavesNeitherAPausedNodeNorData() throws Exception {
        int port = FreePorts.planOn(WireVersion.V0_4, directory).firstPort();
        ProcessBuilder builder = NodeProcessLauncher.with(List.of("cluster", "--port", Integer.toString(port)));
        builder.command().add(1, "-Djava.io.tmpdir=" + directory);
        Process owner = builder.start();
        List<ProcessHandle> children = List.of();
        try {
            String serving = owner.inputReader()
                    .lines()
                    .filter(line -> line.contains(" serves, process "))
                    .findFirst()
                    .orElseThrow();
            children = owner.children().toList();
            Signals.sendWithKill("STOP", Long.parseLong(serving.substring(serving.lastIndexOf(' ') + 1)));
            assertThat(directory).isDirectoryContaining("glob:**/ticketing-cluster-*");

            owner.destroyForcibly();

            for (ProcessHandle child : children) {
                // A zombie has no command. The first process of a container may never collect it.
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> child.info().command().isEmpty());
            }
            assertThat(directory).isDirectoryNotContaining("glob:**/ticketing-cluster-*");
        } finally {
            owner.destroy();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
