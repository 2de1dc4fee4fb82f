package io.ticketing.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.app.cli.base.arguments.DurationArgument;
import io.ticketing.app.cli.base.connection.ClientAddressList;
import io.ticketing.file.UserFolders;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Tests arguments in the forms that people type. They are only parsed; no command runs. */
class TypedArgumentsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "keys|--server|6900|[127.0.0.1:6900]",
                "console|--server|http://localhost:6800, 6801,|[localhost:6800, localhost:6801]",
                "drill|--attach|a:1 b:2 c:3|[a:1, b:2, c:3]",
                "acquire k|--wait|10 s|10",
                "acquire k|--lease|1m|60",
                "doctor|--timeout|0,5min|30",
                "watch|--seconds|1h|3600",
                "drill|--seconds|10s|10",
                "history check x|--slack|0,5s|500",
                "scenario run x|--time-limit|2 min|120"
            })
    void optionsAreReadAsPeopleTypeThem(String command, String option, String typed, String meant) {
        assertThat(valueOf(command, option, typed)).hasToString(meant);
    }

    @ParameterizedTest
    @CsvSource({"serve, --config", "drill, --report", "cluster, --data-dir", "replay x, --compare"})
    void aTildeThatNoShellExpandedIsTheHomeFolder(String command, String option) {
        Path meant = home().resolve("a");
        assertThat(valueOf(command, option, "~/a")).isEqualTo(meant);
    }

    @Test
    void aClientPortTooHighToLeaveAnObserverPortIsAUsageError() {
        assertThatThrownBy(() -> ClientAddressList.byConvention(
                        new ClientAddressList().convert("65500"), CommandLines.describe()))
                .isInstanceOf(CommandLine.ParameterException.class)
                .hasMessageContaining("above 65535");
    }

    @Test
    void everyOptionForADurationReadsUnits() {
        assertThat(all(CommandLines.describe()).flatMap(command -> command.getCommandSpec().options().stream()))
                .filteredOn(option -> option.paramLabel().matches("SECONDS|MILLIS") && option.type() != String.class)
                .isNotEmpty()
                .allSatisfy(option -> assertThat(option.converters())
                        .as(option.longestName())
                        .hasAtLeastOneElementOfType(DurationArgument.class));
    }

    private static Stream<CommandLine> all(CommandLine command) {
        return Stream.concat(
                Stream.of(command), command.getSubcommands().values().stream().flatMap(TypedArgumentsTest::all));
    }

    private static Object valueOf(String command, String option, String typed) {
        String[] arguments = Stream.concat(Stream.of(command.split(" ")), Stream.of(option + "=" + typed))
                .toArray(String[]::new);
        return CommandLines.describe()
                .setCaseInsensitiveEnumValuesAllowed(true)
                .parseArgs(arguments)
                .asCommandLineList()
                .getLast()
                .getCommandSpec()
                .findOption(option)
                .getValue();
    }

    private static Path home() {
        return UserFolders.ofThisProcess().home().orElseGet(() -> Assumptions.abort("This user has no home folder."));
    }
}
