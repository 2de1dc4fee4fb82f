package io.ticketing.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a copy of {@code ./test} with a fake Maven wrapper, and with only those tools on the path that a test puts there. */
class TestScriptTest {
    private final Shell shell;

    TestScriptTest(@TempDir Path directory) throws Exception {
        shell = new Shell(directory);
        shell.run("mkdir .mvn; cp '%1$s/test' .; cp -R '%1$s/.mvn/bin' .mvn"
                .formatted(Path.of("../..").toAbsolutePath()));
        shell.program("mvnw", "echo mvnw ran");
        shell.run("for tool in dirname readlink uname grep; do ln -s $(command -v $tool) .; done");
    }

    private String test() throws Exception {
        return shell.run("PATH=$PWD DISPLAY= JAVA_HOME='" + System.getProperty("java.home") + "' ./test; echo $?");
    }

    @Test
    void itRunsWithoutSbinOnThePath() throws Exception {
        for (String tool : List.of("xvfb-run", "Xvfb", "xauth")) {
            shell.program(tool, "echo " + tool + " ran");
        }

        assertThat(test()).isEqualTo("mvnw ran\n0\n");
    }

    @Test
    void eachMissingToolIsNamedAndNoOther() throws Exception {
        shell.program("xvfb-run", "");
        shell.program("ldconfig", "echo libc.so.6");

        assertThat(test())
                .contains(": Xvfb, xauth, libgtk-3.so.0.", "apt install xvfb xauth libgtk-3-0")
                .endsWith("\n2\n");
    }
}
