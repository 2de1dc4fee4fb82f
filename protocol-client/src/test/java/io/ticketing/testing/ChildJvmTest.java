package io.ticketing.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ChildJvmTest {
    private final ChildJvm echo = ChildJvm.of(Echo.class).withOptions("-Dword=it's $HOME");

    static final class Echo {
        private Echo() {}

        public static void main(String[] arguments) {
            System.out.println(System.getProperty("word") + " " + List.of(arguments));
        }
    }

    @Test
    void aChildGetsItsOptionsAndArguments() throws Exception {
        assertThat(outputOf(echo.process("a b", "c"))).containsExactly("it's $HOME [a b, c]");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "The command is for a POSIX shell.")
    void aShellPassesEveryWordOnUnchanged() throws Exception {
        assertThat(outputOf(new ProcessBuilder("sh", "-c", echo.shellCommand() + " c")))
                .containsExactly("it's $HOME [c]");
    }

    @Test
    void addedClassesComeFirst() {
        assertThat(echo.withClassPath(List.of(Path.of("new")))
                        .withClassesFrom(Path.of("old"))
                        .command())
                .endsWith("-cp", "old" + File.pathSeparator + "new", Echo.class.getName());
    }

    private static List<String> outputOf(ProcessBuilder builder) throws IOException, InterruptedException {
        Process child = builder.start();
        List<String> lines = child.inputReader().readAllLines();
        assertThat(child.waitFor()).isZero();
        return lines;
    }
}
