package io.ticketing.app.cli.base;

import static io.ticketing.server.config.ServerSettings.JOIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.app.cli.CommandLines;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.config.SettingValues;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** These tests only parse command lines; they run no command. */
class SettingOptionsTest {
    private static ServerFlags flags(String line) {
        return SettingOptions.given(CommandLines.describe()
                .parseArgs(line.split(" "))
                .asCommandLineList()
                .getLast()
                .getCommandSpec());
    }

    @Test
    void everyFlagOfTheTableReachesItsSettingAndNoOther() {
        assertThat(ServerSettings.all())
                .filteredOn(row -> !row.flag().isEmpty())
                .isNotEmpty()
                .allSatisfy(row -> {
                    ServerFlags flags = flags("serve " + row.flag() + "=true");

                    assertThat(flags.of(row)).containsExactly("true");
                    assertThat(flags.texts().values().stream().flatMap(List::stream))
                            .hasSize(1);
                });
    }

    @ParameterizedTest
    @CsvSource({"serve, false", "serve --join, true", "serve --join=yes, true", "serve --join=false, false"})
    void aSwitchNeedsNoValue(String line, boolean isOn) {
        assertThat(SettingValues.of(flags(line), Map.of()).get(JOIN)).isEqualTo(isOn);
    }

    @Test
    void theOptionsOfMembersMayComeBeforeOrAfterTheSubcommand() {
        ServerFlags flags = flags("members --raft 7 recover --peers 1,2,3 --peers 0.4=4,5,6 --self 1");

        assertThat(flags.of(ServerSettings.RAFT)).containsExactly("7");
        assertThat(flags.of(ServerSettings.PEERS)).containsExactly("1,2,3", "0.4=4,5,6");
        assertThat(flags.of(ServerSettings.SELF)).containsExactly("1");
    }

    @Test
    void aMisspeltLimitIsAnsweredWithTheOneThatWasMeant() {
        assertThatThrownBy(() -> flags("serve --limit key=1")).hasMessageContaining("did you mean \"keys\"");
    }
}
