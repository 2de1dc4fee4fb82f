package io.ticketing.app.system.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.testing.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a copy of {@code .ci/run} with a fake clock, and with fake steps that each take the same time. */
class CiScriptTest {
    private final Shell shell;

    CiScriptTest(@TempDir Path directory) throws Exception {
        shell = new Shell(directory);
        shell.run("mkdir .ci installer; echo 0 >clock");
        shell.program(".ci/run", Files.readString(Path.of("../../.ci/run")));
        shell.program(".ci/checks.sh", "need_packages() { :; }");
        shell.program(".ci/sshd", "");
        shell.program("date", "cat clock");
        for (String step : List.of("test", "package", "installer/smoke-test")) {
            shell.program(step, "echo $(($(cat clock) + MINUTES * 60)) >clock; [ \"${1:-smoke}\" != \"$FAILING\" ]");
        }
    }

    @Test
    void aFastMachineRunsEveryStep() throws Exception {
        assertThat(shell.run("MINUTES=10 .ci/run; echo $?"))
                .containsSubsequence("--core", "deb", "smoke-test", "--fuzz", "--monitoring", "--pictures", "--windows")
                .doesNotContain("NOT CHECKED")
                .endsWith("\n0\n");
    }

    @Test
    void aSlowMachineNamesTheStepsThatItLeavesOut() throws Exception {
        assertThat(shell.run("MINUTES=16 .ci/run").lines())
                .filteredOn(line -> line.contains("NOT CHECKED"))
                .map(line -> line.replaceAll(".* (--\\w+),.*", "$1"))
                .containsExactly("--pictures", "--windows");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--core", "deb", "smoke", "--monitoring", "--pictures", "--windows", "--fuzz"})
    void aFailedStepFailsTheRun(String step) throws Exception {
        assertThat(shell.run("MINUTES=1 FAILING=" + step + " .ci/run >log; echo $?"))
                .isEqualTo("1\n");
    }
}
