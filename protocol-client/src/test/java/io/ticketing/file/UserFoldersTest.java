package io.ticketing.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UserFoldersTest {
    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({
        "Linux, .config, .local/state",
        "Mac OS X, Library/Application Support, Library/Logs",
        "Windows 11, AppData/Roaming, AppData/Local"
    })
    void eachOperatingSystemHasItsOwnDirectories(String system, String settings, String state) {
        UserFolders folders = new UserFolders(system, home.toString(), Map.of());

        assertThat(folders.settings()).contains(home.resolve(settings, "ticketing"));
        assertThat(folders.state()).contains(home.resolve(state, "ticketing"));
        assertThat(folders.nodeData()).contains(home.resolve(".local/state/ticketing"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"?", "", "relative"})
    void aUserWithoutAHomeHasNoFolders(String named) {
        UserFolders folders = new UserFolders("Linux", named, Map.of("HOME", named));

        assertThat(List.of(folders.home(), folders.settings(), folders.state(), folders.nodeData()))
                .containsOnly(Optional.empty());
        assertThat(folders.forSaving()).isEqualTo(Path.of("").toAbsolutePath());
    }

    @Test
    void directoriesFromVariablesNeedNoHome() {
        UserFolders folders =
                new UserFolders("Linux", "?", Map.of("XDG_CONFIG_HOME", home + "/c", "XDG_STATE_HOME", home + "/s"));

        assertThat(folders.settings()).contains(home.resolve("c/ticketing"));
        assertThat(folders.state()).contains(home.resolve("s/ticketing"));
        assertThat(folders.nodeData()).contains(home.resolve("s/ticketing"));
    }

    @ParameterizedTest
    @CsvSource({"Linux, relative", "Linux, .", "Linux, ~/config", "Linux, ' '", "Windows 11, relative"})
    void aVariableWithARelativePathIsIgnored(String system, String path) {
        UserFolders unset = new UserFolders(system, home.toString(), Map.of());
        UserFolders folders = new UserFolders(
                system,
                home.toString(),
                Map.of("XDG_CONFIG_HOME", path, "XDG_STATE_HOME", path, "APPDATA", path, "LOCALAPPDATA", path));

        assertThat(folders.settings()).isEqualTo(unset.settings());
        assertThat(folders.state()).isEqualTo(unset.state());
        assertThat(folders.nodeData()).isEqualTo(unset.nodeData());
    }

    @Test
    void theHomeVariableDoesNotMoveTheSettings() {
        UserFolders folders = new UserFolders("Linux", home.toString(), Map.of("HOME", home + "/other"));

        assertThat(folders.home()).contains(home.resolve("other"));
        assertThat(folders.settings()).contains(home.resolve(".config/ticketing"));
    }
}
