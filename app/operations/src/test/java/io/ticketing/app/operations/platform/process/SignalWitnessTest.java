package io.ticketing.app.operations.platform.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(value = OS.LINUX, disabledReason = "The test reads /proc.")
class SignalWitnessTest {
    @Test
    void theShellInheritsNoVariableThatCouldEndIt() throws Exception {
        List<ProcessHandle> earlier = ProcessHandle.current().children().toList();
        try (SignalWitness _ = new SignalWitness()) {
            ProcessHandle shell = ProcessHandle.current()
                    .children()
                    .filter(child -> !earlier.contains(child))
                    .findFirst()
                    .orElseThrow();

            int environmentBytes = Files.readAllBytes(Path.of("/proc/" + shell.pid() + "/environ")).length;
            assertThat(environmentBytes).isZero();
        }
    }
}
