package io.ticketing.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.boot.rehearsal.Rehearsal;
import io.ticketing.app.cli.testing.Shell;
import io.ticketing.app.cli.testing.TicketingProcess;
import io.ticketing.app.operations.platform.process.JvmOptions;
import io.ticketing.testing.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the settings that make short-lived commands, such as {@code acquire}, start quickly. {@code ./bench start}
 * measures the times.
 */
class ShortCommandsTest {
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
        ChildJvm rehearsal = ChildJvm.of(Rehearsal.class)
                .withOptions(JvmOptions.section("all").toArray(String[]::new))
                .withOptions(JvmOptions.section("short-commands").toArray(String[]::new));
        String output = new Shell(folder)
                .run("JAVA_TOOL_OPTIONS=-XX:+UseParallelGC " + rehearsal.shellCommand()
                        + " short-commands; echo ended with $?");

        assertThat(output).endsWith("ended with 0\n");
        assertThat(folder.resolve("home/ticketing/audit.jsonl"))
                .content()
                .contains("\"acquire\"", "\"release\"", "\"force release\"");
    }
}
