package io.ticketing.app.operations.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.settings.Settings.Theme;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege there")
class LinkedSettingsTest {
    private static final String BY_HAND = """
            {"profiles": [ // ask the desk first
              {"name": "test", "access": {"client": "db1:5225"}},
              {"name": "orders", "client": "db7:5225", "readOnly": true}]}
            """;

    @TempDir
    private Path config;

    @TempDir
    private Path dotfiles;

    private Path target;
    private SettingsFile file;
    private final List<Problem> problems = new CopyOnWriteArrayList<>();

    @BeforeEach
    void link() throws IOException {
        target = Files.writeString(dotfiles.resolve("settings"), BY_HAND);
        file = new SettingsFile(Files.createSymbolicLink(config.resolve("console.json"), target));
    }

    private void runConsole(UnaryOperator<Settings> change) {
        try (SettingsStore store = new SettingsStore(file, file.load().settings(), problems::add)) {
            store.change(change);
        }
    }

    private static Settings darken(Settings settings) {
        return settings.withTheme(Theme.DARK);
    }

    @Test
    void aSaveKeepsTheLinkAndEveryServerAndPutsItsCopiesBesideTheLink() throws IOException {
        runConsole(LinkedSettingsTest::darken);

        assertThat(file.path()).isSymbolicLink();
        assertThat(new SettingsFile(target).load().settings().theme()).isEqualTo(Theme.DARK);
        assertThat(file.profiles().all()).extracting(Profile::name).containsExactlyInAnyOrder("test", "orders");
        assertThat(config.resolve("console.json.commented")).hasContent(BY_HAND);
        assertThat(dotfiles.toFile().list()).containsExactlyInAnyOrder("settings", "settings.lock");
        assertThat(problems).isEmpty();
    }

    @Test
    void aReadOnlyTargetIsReportedForAChosenSettingButNotForMereUse() throws IOException {
        Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("r--r--r--"));

        runConsole(settings -> settings.withLayoutChange(layout -> layout.withSplit("events", 0.6))
                .with(settings.profiles().changed("db1:5225", server -> server.usedAt(Instant.ofEpochSecond(7)))));
        assertThat(problems).isEmpty();

        runConsole(LinkedSettingsTest::darken);
        assertThat(problems).extracting(Problem::code).containsExactly("settings.readonly");
        assertThat(file.path()).isSymbolicLink().hasContent(BY_HAND);
        assertThat(dotfiles.toFile().list()).containsExactly("settings");
    }

    @Test
    void aDamagedTargetStaysAsItIsWhileTheBackupIsUsed() throws IOException {
        runConsole(LinkedSettingsTest::darken);
        for (String damaged : List.of("<<<<<<< HEAD", "")) {
            Files.writeString(target, damaged);

            assertThat(file.load()).isInstanceOfSatisfying(SettingsFile.Loaded.Unreadable.class, loaded -> {
                assertThat(loaded.problem().code()).isEqualTo("settings.linked.backup");
                assertThat(loaded.settings().profiles().all()).hasSize(2);
            });
            runConsole(LinkedSettingsTest::darken);
            assertThat(file.path()).isSymbolicLink().hasContent(damaged);
        }
    }

    @Test
    void aNewEmptyTargetIsFilled() throws IOException {
        Files.writeString(target, "");
        runConsole(LinkedSettingsTest::darken);

        assertThat(target).content().contains("DARK");
        assertThat(problems).isEmpty();
    }

    @Test
    void aNewTargetWithTheSameTimeAndSizeIsNoticed() throws IOException {
        Path next = Files.writeString(dotfiles.resolve("next"), BY_HAND.replace("test", "live"));
        Files.setLastModifiedTime(target, FileTime.fromMillis(1_000));
        Files.setLastModifiedTime(next, FileTime.fromMillis(1_000));
        try (SettingsStore store = new SettingsStore(file, file.load().settings(), problems::add)) {
            store.poll();
            Files.delete(file.path());
            Files.createSymbolicLink(file.path(), next);
            store.poll();

            assertThat(store.current().profiles().all())
                    .extracting(Profile::name)
                    .contains("live");
        }
    }
}
