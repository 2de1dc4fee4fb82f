package io.ticketing.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.base.connection.ServerOption;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class CommonOptionsTest {
    private static Stream<CommandSpec> withSubcommands(CommandLine command) {
        return Stream.concat(
                Stream.of(command.getCommandSpec()),
                command.getSubcommands().values().stream().flatMap(CommonOptionsTest::withSubcommands));
    }

    @Test
    void aCommandThatTakesASavedServerTakesEveryOptionThatNamesAServer() {
        Set<String> common =
                CommandSpec.forAnnotatedObject(new ServerOption()).optionsMap().keySet();

        assertThat(withSubcommands(CommandLines.describe()).filter(command -> command.findOption("--profile") != null))
                .isNotEmpty()
                .allSatisfy(command -> assertThat(command.optionsMap().keySet())
                        .as(command.qualifiedName())
                        .containsAll(common));
    }
}
