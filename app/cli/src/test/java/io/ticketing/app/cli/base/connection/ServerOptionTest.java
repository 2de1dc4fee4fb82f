package io.ticketing.app.cli.base.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ServerOptionTest {
    @CommandLine.Command
    private static final class Options {
        @CommandLine.Mixin
        ServerOption server = new ServerOption();
    }

    private static boolean isObservableAtOnce(String... arguments) {
        return CommandLine.populateCommand(new Options(), arguments)
                .server
                .observableAtOnce()
                .isPresent();
    }

    @Test
    void anotherMachinesObserverPortIsNotTriedWithoutASignThatItIsOpen(@TempDir Path folder) throws IOException {
        Path token = Files.writeString(folder.resolve("token"), "made-up-token-0123456789");

        assertThat(isObservableAtOnce("--server=db7:5225")).isFalse();
        assertThat(isObservableAtOnce("--server=db7:5225", "--observer-token-file=" + token))
                .isTrue();
        assertThat(isObservableAtOnce("--server=db7:5225", "--observer=db7:6000"))
                .isTrue();
        assertThat(isObservableAtOnce("--server=127.0.0.1:5225")).isTrue();
    }

    @Test
    void noObserverPortIsGuessedBesideAPortThatTheSystemChose() {
        assertThat(isObservableAtOnce("--server=127.0.0.1:41234")).isFalse();
        assertThat(isObservableAtOnce("--server=127.0.0.1:41234", "--observer=127.0.0.1:41235"))
                .isTrue();
    }
}
