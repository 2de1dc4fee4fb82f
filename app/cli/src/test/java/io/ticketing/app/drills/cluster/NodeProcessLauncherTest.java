package io.ticketing.app.drills.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.config.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NodeProcessLauncherTest {
    @Test
    void aChildHasItsParentsFlagsAndEachOnce() {
        assertThat(NodeProcessLauncher.flags(
                        List.of("-Xmx512m", "--enable-native-access=ALL-UNNAMED", "-XX:AOTCache=a.aot")))
                .containsExactly(
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-Xmx512m",
                        "-XX:AOTCache=a.aot");
    }

    @Test
    void optionsThatOnlyOneProcessCanUseAreNotInherited() {
        assertThat(NodeProcessLauncher.flags(List.of(
                        "-agentlib:jdwp=transport=dt_socket,server=y,address=5005",
                        "-javaagent:coverage.jar",
                        "-Dcom.sun.management.jmxremote.port=9000",
                        "-XX:AOTCacheOutput=a.aot",
                        "-XX:+AutoCreateSharedArchive")))
                .containsExactly("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");
    }

    @Test
    void theNodesOfAConsoleInheritNoneOfItsOptions() throws IOException {
        List<String> options = Files.readAllLines(Path.of("../../.mvn/console.jvm")).stream()
                .filter(line -> line.startsWith("-XX:") && !line.contains("Unlock"))
                .toList();

        assertThat(options).isNotEmpty();
        assertThat(NodeProcessLauncher.flags(options)).isEqualTo(NodeProcessLauncher.flags(List.of()));
    }

    @Test
    void aChildDoesNotInheritTheDirectoriesOfALocalServer() {
        assertThat(NodeProcessLauncher.NOT_INHERITED)
                .contains(ServerSettings.DATA_DIRECTORY.variable(), ServerSettings.HISTORY.variable());
    }
}
