package io.ticketing.app.drills.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.platform.process.JvmOptions;
import io.ticketing.server.config.ServerSettings;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NodeProcessLauncherTest {
    @Test
    void aChildHasItsParentsFlagsAndEachOnce() {
        assertThat(NodeProcessLauncher.flags(
                        List.of("-Xmx512m", "--enable-native-access=ALL-UNNAMED", "-XX:AOTCache=a.aot")))
                .doesNotHaveDuplicates()
                .containsAll(JvmOptions.section("all"))
                .endsWith("-Xmx512m", "-XX:AOTCache=a.aot");
    }

    @Test
    void optionsThatOnlyOneProcessCanUseAreNotInherited() {
        assertThat(NodeProcessLauncher.flags(List.of(
                        "-agentlib:jdwp=transport=dt_socket,server=y,address=5005",
                        "-javaagent:coverage.jar",
                        "-Dcom.sun.management.jmxremote.port=9000",
                        "-XX:AOTCacheOutput=a.aot",
                        "-XX:+AutoCreateSharedArchive")))
                .isEqualTo(JvmOptions.section("all"));
    }

    @Test
    void theNodesOfAConsoleInheritNoneOfItsOptionsAndUseTheServersCache() {
        assertThat(JvmOptions.section("console")).contains("-XX:CompilationMode=quick-only");
        assertThat(NodeProcessLauncher.flags(JvmOptions.section("console"))).isEqualTo(JvmOptions.section("all"));
        assertThat(NodeProcessLauncher.flags(List.of("-XX:AOTCache=/my app/console.aot")))
                .endsWith("-XX:AOTCache=/my app/server.aot");
    }

    @Test
    void aChildDoesNotInheritTheDirectoriesOfALocalServer() {
        assertThat(NodeProcessLauncher.NOT_INHERITED)
                .contains(ServerSettings.DATA_DIRECTORY.variable(), ServerSettings.HISTORY.variable());
    }
}
