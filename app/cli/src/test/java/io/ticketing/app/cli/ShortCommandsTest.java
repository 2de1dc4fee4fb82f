package io.ticketing.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.boot.rehearsal.CommandsRehearsal;
import io.ticketing.app.cli.testing.Shell;
import io.ticketing.app.cli.testing.TicketingProcess;
import io.ticketing.testing.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the settings that make short-lived commands, such as {@code acquire}, start quickly. {@code ./bench start}
 * measures the times.
 */
class ShortCommandsTest {
    private static final Path ROOT = Path.of("../..").toAbsolutePath();

    @ParameterizedTest
    @ValueSource(strings = {"--version", "--help", "acquire --help"})
    @Tag("clusters")
    void helpDoesNotInitializeOtherCommandsLoggingOrJson(String arguments, @TempDir Path folder) throws Exception {
        ChildJvm program = TicketingProcess.fromClasses().withOptions("-Xlog:class+load:file=loaded");
        new Shell(folder).run(program.shellCommand() + " " + arguments);

        assertThat(Files.readAllLines(folder.resolve("loaded")))
                .anyMatch(line -> line.contains("TicketingCommand"))
                .noneMatch(line -> line.matches(".*(FilterOption|ServerSettings|LoggerContext|JsonMapper) .*"));
    }

    @Test
    @Tag("clusters")
    void allShortCommandsWorkWithTheirJvmOptionsAndTheUsersGarbageCollector(@TempDir Path folder) throws Exception {
        ChildJvm rehearsal =
                ChildJvm.of(CommandsRehearsal.class).withOptions("@" + ROOT.resolve(".mvn/short-commands.jvm"));
        String output = new Shell(folder)
                .run("JAVA_TOOL_OPTIONS=-XX:+UseParallelGC " + rehearsal.shellCommand() + "; echo ended with $?");

        assertThat(output).endsWith("ended with 0\n");
        assertThat(folder.resolve("home/ticketing/audit.jsonl"))
                .content()
                .contains("\"acquire\"", "\"release\"", "\"force release\"");
    }

    @ParameterizedTest
    @CsvSource({
        "'', true",
        "--version, true",
        "help serve, true",
        "serve --help, true",
        "drill -h, true",
        "keys, true",
        "acquire k, true",
        "release k 1, true",
        "force-release k, true",
        "serve, false",
        "cluster --nodes 3, false",
        "console keys, false",
        "demo, false",
        "monitor, false",
        "watch, false"
    })
    void bothLaunchersPassTheseJvmOptionsOnlyToShortCommands(String arguments, boolean isShort, @TempDir Path folder)
            throws Exception {
        Shell shell = new Shell(folder);
        shell.run("mkdir -p 'a b/bin' 'a b/lib/runtime/bin' 'a b/.mvn/bin' jdk/bin; ln -s 'a b/bin/ticketing' linked");
        shell.program("a b/bin/ticketing", Files.readString(ROOT.resolve("installer/linux/launcher")));
        shell.program("a b/lib/runtime/bin/ticketing", "echo \"$@\"");
        shell.program("a b/ticketing", Files.readString(ROOT.resolve("ticketing")));
        shell.program("a b/.mvn/bin/find-jdk", "echo jdk");
        shell.program("a b/.mvn/bin/build-if-needed", "");
        shell.program("a b/.mvn/bin/java-path", Files.readString(ROOT.resolve(".mvn/bin/java-path")));
        shell.program("jdk/bin/java", "echo \"$@\"");

        assertThat(shell.run("linked " + arguments + "; 'a b/ticketing' " + arguments)
                        .lines())
                .hasSize(2)
                .allMatch(line -> line.endsWith(("Main " + arguments).strip()))
                .allMatch(line -> line.contains("short-commands.jvm") == isShort)
                .allMatch(line -> line.contains("console.jvm") == arguments.matches("console.*|demo|monitor"));
    }
}
