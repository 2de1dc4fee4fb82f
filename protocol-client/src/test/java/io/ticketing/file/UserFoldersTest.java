package io.ticketing.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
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
        UserFolders folders = folders(system, home.toString(), Map.of());

        assertThat(folders.settings()).contains(home.resolve(settings, "ticketing"));
        assertThat(folders.state()).contains(home.resolve(state, "ticketing"));
        assertThat(folders.nodeData()).contains(home.resolve(".local/state/ticketing"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"?", "", "relative"})
    void aUserWithoutAHomeHasNoFolders(String named) {
        UserFolders folders = folders("Linux", named, Map.of("HOME", named));

        assertThat(List.of(folders.home(), folders.settings(), folders.state(), folders.nodeData()))
                .containsOnly(Optional.empty());
        assertThat(folders.forSaving()).isEqualTo(Path.of("").toAbsolutePath());
    }

    @Test
    void directoriesFromVariablesNeedNoHome() {
        UserFolders folders =
                folders("Linux", "?", Map.of("XDG_CONFIG_HOME", home + "/c", "XDG_STATE_HOME", home + "/s"));

        assertThat(folders.settings()).contains(home.resolve("c/ticketing"));
        assertThat(folders.state()).contains(home.resolve("s/ticketing"));
        assertThat(folders.nodeData()).contains(home.resolve("s/ticketing"));
    }

    @ParameterizedTest
    @CsvSource({"Linux, relative", "Linux, .", "Linux, ~/config", "Linux, ' '", "Windows 11, relative"})
    void aVariableWithARelativePathIsIgnored(String system, String path) {
        UserFolders unset = folders(system, home.toString(), Map.of());
        UserFolders folders = folders(
                system,
                home.toString(),
                Map.of("XDG_CONFIG_HOME", path, "XDG_STATE_HOME", path, "APPDATA", path, "LOCALAPPDATA", path));

        assertThat(folders.settings()).isEqualTo(unset.settings());
        assertThat(folders.state()).isEqualTo(unset.state());
        assertThat(folders.nodeData()).isEqualTo(unset.nodeData());
    }

    @ParameterizedTest
    @CsvSource({
        "Linux, .config, .local/state",
        "Mac OS X, Library/Application Support, Library/Logs",
        "Windows 11, AppData/Roaming, AppData/Local"
    })
    void everyDirectoryFollowsTheHomeVariable(String system, String settings, String state) {
        Properties properties = properties(system, home + "/account");
        UserFolders folders = started(properties, false);

        assertThat(properties).containsEntry("user.home", home.toString());
        assertThat(folders.home()).contains(home);
        assertThat(folders.settings()).contains(home.resolve(settings, "ticketing"));
        assertThat(folders.state()).contains(home.resolve(state, "ticketing"));
        assertThat(folders.nodeData()).contains(home.resolve(".local/state/ticketing"));
    }

    @Test
    void aHomeVariableThatCannotBeWrittenIsIgnored() throws IOException {
        Path belowAFile = Files.createFile(home.resolve("file")).resolve("home");
        Properties properties = properties("Linux", home + "/account");

        UserFolders.followHomeVariable(properties, Map.of("HOME", belowAFile.toString()), () -> false);

        assertThat(properties).containsEntry("user.home", home + "/account");
    }

    @Test
    void rootLeavesTheHomeOfAnotherUserAlone() throws IOException {
        if (Files.getOwner(home).getName().equals("root")) {
            Files.setOwner(
                    home, home.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
        }
        Properties properties = properties("Linux", home + "/account");
        properties.put("user.name", "root");

        assertThat(started(properties, false).settings()).contains(home.resolve("account/.config/ticketing"));
    }

    @Test
    void settingsInTheAccountsHomeAreUsedUntilTheOtherHomeHasItsOwn() throws IOException {
        Path earlier = Files.createDirectories(home.resolve("account/.config/ticketing"));
        UserFolders folders = started(properties("Linux", home + "/account"), false);
        assertThat(folders.settings()).contains(earlier);

        Path own = Files.createDirectories(home.resolve(".config/ticketing"));
        assertThat(folders.settings()).contains(own);
    }

    @Test
    void theDataOfANodeDoesNotHideTheEventsInTheAccountsHome() throws IOException {
        Files.createDirectories(home.resolve("account/.local/state/ticketing/log"));
        Files.createDirectories(home.resolve(".local/state/ticketing/127.0.0.1-5225"));
        UserFolders folders = started(properties("Linux", home + "/account"), false);

        assertThat(folders.state()).contains(home.resolve("account/.local/state/ticketing"));
        assertThat(folders.nodeData()).contains(home.resolve(".local/state/ticketing"));
    }

    @Test
    void aChosenUserHomeKeepsTheSettingsAwayFromTheRealHome() throws IOException {
        Files.createDirectories(home.resolve("Library/Application Support/ticketing"));
        UserFolders folders = started(properties("Mac OS X", home + "/chosen"), true);

        assertThat(folders.settings()).contains(home.resolve("chosen/Library/Application Support/ticketing"));
        assertThat(folders.state()).contains(home.resolve("chosen/Library/Logs/ticketing"));
    }

    private UserFolders started(Properties properties, boolean isChosen) {
        Map<String, String> environment = Map.of("HOME", home.toString());
        UserFolders.followHomeVariable(properties, environment, () -> isChosen);
        return new UserFolders(properties, environment);
    }

    static UserFolders folders(String system, String userHome, Map<String, String> environment) {
        return new UserFolders(properties(system, userHome), environment);
    }

    private static Properties properties(String system, String userHome) {
        Properties properties = new Properties();
        properties.putAll(Map.of("os.name", system, "user.home", userHome));
        return properties;
    }
}
