package io.ticketing.server.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.config.ConfigOutcome;
import io.ticketing.server.config.ServerConfigReader;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryLimitsTest {
    private static final ServerFlags ON_DISK = ServerFlags.NONE.with(ServerSettings.HISTORY, "past");

    @Test
    void theFileNamesEveryLimitAndADirectoryBesideItself(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("server.yaml"), "history: {dir: past, size: 3, memory: 2, age: 90min, rate: 50}");

        ConfigOutcome.Valid read =
                (ConfigOutcome.Valid) ServerConfigReader.read(Optional.of(file), Map.of(), ServerFlags.NONE);

        assertThat(HistoryLimits.of(read.config()))
                .isEqualTo(new HistoryLimits(
                        1 << 20,
                        Optional.of(folder.resolve("past")),
                        3 << 20,
                        Duration.ofMinutes(90),
                        50,
                        read.config().dataDirectory()));
    }

    @Test
    void aDirectoryThatWouldStayEmptyAndAnAgeOfSecondsAreRefused() {
        assertThat(List.of(
                        ON_DISK.with(ServerSettings.OBSERVER, "off"), ON_DISK.with(ServerSettings.HISTORY_AGE, "5s")))
                .map(flags -> ServerConfigReader.read(Optional.empty(), Map.of(), flags))
                .hasOnlyElementsOfType(ConfigOutcome.Invalid.class);
    }
}
