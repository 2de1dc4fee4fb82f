package io.ticketing.app.operations.platform.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the programs are shell scripts")
class DescendantsTest {
    private final List<ProcessHandle> started = new ArrayList<>();

    @AfterEach
    void endAll() {
        started.forEach(ProcessHandle::destroyForcibly);
    }

    /** Starts a process with a child and a grandchild, and returns the three in that order. */
    private List<ProcessHandle> startFamily() throws IOException {
        Process root = new ProcessBuilder("sh", "-c", "sh -c 'echo $$; sleep 600 & echo $!; wait' & wait").start();
        List<ProcessHandle> family = new ArrayList<>(List.of(root.toHandle()));
        while (family.size() < 3) {
            family.add(ProcessHandle.of(Long.parseLong(root.inputReader().readLine()))
                    .orElseThrow());
        }
        started.addAll(family);
        return family;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void allGenerationsAreFoundWithParentsFirst(int count) throws IOException {
        List<List<ProcessHandle>> families = new ArrayList<>();
        while (families.size() < count) {
            families.add(startFamily());
        }

        List<ProcessHandle> found =
                Descendants.withRoots(families.stream().map(List::getFirst).toList());

        assertThat(found).containsExactlyInAnyOrderElementsOf(started);
        families.forEach(family -> assertThat(found).containsSubsequence(family));
    }
}
