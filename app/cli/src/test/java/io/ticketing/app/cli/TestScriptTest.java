package io.ticketing.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code ./test} says before it builds, on a path that has nothing but what each test puts there. */
class TestScriptTest {
    private final Shell shell;

    TestScriptTest(@TempDir Path directory) throws Exception {
        shell = new Shell(directory);
        shell.run("for tool in dirname readlink uname grep; do ln -s $(command -v $tool) .; done");
    }

    private String test() throws Exception {
        return shell.run("PATH=$PWD DISPLAY= JAVA_HOME='" + System.getProperty("java.home") + "' '"
                + Path.of("../../test").toAbsolutePath() + "'; echo $?");
    }

    @Test
    void itRunsWithoutSbinOnThePath() throws Exception {
        for (String tool : List.of("mvn", "xvfb-run", "Xvfb", "xauth")) {
            shell.program(tool, "echo " + tool + " ran");
        }

        assertThat(test()).isEqualTo("mvn ran\n0\n");
    }

    @Test
    void eachMissingToolIsNamedAndNoOther() throws Exception {
        shell.program("xvfb-run", "");
        shell.program("ldconfig", "echo libc.so.6");

        assertThat(test())
                .contains("Maven (mvn)", ": Xvfb, xauth, libgtk-3.so.0.", "apt install xvfb xauth libgtk-3-0")
                .endsWith("\n2\n");
    }
}
