package io.ticketing.app.operations.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.Layout.Column;
import io.ticketing.app.operations.settings.Layout.Filter;
import io.ticketing.app.operations.settings.Layout.Window;
import io.ticketing.app.operations.settings.Settings.Theme;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.tls.ClientTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsFileTest {
    private static final Target PROD = target("prod-eu", 5225);
    private static final Settings SOME = Settings.DEFAULT
            .withTheme(Theme.DARK)
            .with(Profiles.NONE.with(Profile.of(
                            PROD,
                            "prod/eu",
                            new ProfileMarks(ProfileMarks.Colour.RED, true, false),
                            TokenStorage.KEY_RING)
                    .usedAt(Instant.parse("2026-12-17T06:00:00Z"))))
            .withLayoutChange(layout ->
                    layout.withColumn("TOKEN", new Column(false, 120)).with(new Window(10, 20, 1280, 800, true)))
            .withLayoutChange(
                    PROD,
                    layout -> layout.with(new Filter("order:", true, false, false))
                            .withSplit("events", 0.6));

    @TempDir
    private Path folder;

    private Path path() {
        return folder.resolve("ticketing").resolve("console.json");
    }

    private SettingsFile file() {
        return new SettingsFile(path());
    }

    private static Target target(String name, int port) {
        HostPort client = new HostPort("10.0.3.1", port);
        return new Target(name, client, client.observerByConvention());
    }

    private void write(String text) throws IOException {
        Files.createDirectories(path().getParent());
        Files.writeString(path(), text);
    }

    private List<String> names() throws IOException {
        try (Stream<Path> all = Files.list(path().getParent())) {
            return all.map(each -> each.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void withoutAFileTheDefaultsApply() {
        assertThat(file().load()).isEqualTo(new SettingsFile.Loaded.Read(Settings.DEFAULT));
    }

    @Test
    void savedSettingsAreReadBack() {
        assertThat(file().save(SOME)).isEmpty();
        assertThat(file().load()).isEqualTo(new SettingsFile.Loaded.Read(SOME));
    }

    @Test
    void theFileCanBeReadByPeople() throws IOException {
        assertThat(file().save(SOME)).isEmpty();
        assertThat(Files.readString(path())).contains("\"name\" : \"prod-eu\"").contains("\n");
    }

    @Test
    void savingKeepsABackupAndLeavesNoTemporaryFile() throws IOException {
        assertThat(file().save(Settings.DEFAULT)).isEmpty();
        assertThat(file().save(SOME)).isEmpty();
        assertThat(names()).containsExactly("console.json", "console.json.backup", "console.json.lock");
    }

    @Test
    void aDamagedFileIsRenamedAndTheBackupIsUsed() throws IOException {
        assertThat(file().save(SOME)).isEmpty();
        assertThat(file().save(SOME.withTheme(Theme.LIGHT))).isEmpty();
        write("{ \"version\" : 1, \"serv");
        SettingsFile.Loaded loaded = file().load();
        assertThat(loaded.settings()).isEqualTo(SOME);
        assertThat(file().profiles()).as("what commands see").isEqualTo(SOME.profiles());
        assertThat(loaded)
                .isInstanceOfSatisfying(
                        SettingsFile.Loaded.Unreadable.class,
                        unreadable -> assertThat(unreadable.problem().toString())
                                .contains("console.json.aside")
                                .contains("backup"));
        assertThat(Files.readString(path().resolveSibling("console.json.aside")))
                .isEqualTo("{ \"version\" : 1, \"serv");
    }

    @Test
    void aDamagedFileWithoutABackupIsReportedAndTheDefaultsApply() throws IOException {
        for (String damaged :
                List.of("", "null", "[]", "{\"version\":{}}", "\u0000\u0000\u0000", "{\"profiles\":7}", "{} {}")) {
            write(damaged);
            assertThat(file().load())
                    .as("<%s>", damaged)
                    .isInstanceOf(SettingsFile.Loaded.Unreadable.class)
                    .extracting(SettingsFile.Loaded::settings)
                    .isEqualTo(Settings.DEFAULT);
        }
    }

    @Test
    void aFileOfANewerVersionGivesItsServersAndIsNeitherMovedNorOverwritten() throws IOException {
        assertThat(file().save(SOME)).isEmpty();
        String newer = Files.readString(path()).replace("\"version\" : " + Settings.VERSION, "\"version\" : 99");
        write(newer);

        assertThat(file().load().settings().profiles()).isEqualTo(SOME.profiles());
        assertThat(file().saveChanges(SOME, SOME.withTheme(Theme.LIGHT)).orElseThrow())
                .asString()
                .contains("newer version");
        assertThat(path()).hasContent(newer);
    }

    @Test
    void aTrailingCommaACommentAndNoVersionLoseNothing() throws IOException {
        assertThat(file().save(SOME)).isEmpty();
        write(Files.readString(path()).replaceFirst("\"version\".*", "// mine").replaceFirst("}$", ",}"));

        assertThat(file().load()).isEqualTo(new SettingsFile.Loaded.Read(SOME));
    }

    @Test
    void missingValuesGetTheirDefaults() throws IOException {
        write("{\"version\":3,\"profiles\":[{\"name\":\"only a name\"},null,{\"access\":{}},"
                + "{\"name\":\"a\",\"access\":{\"client\":\"h:1\"}}],\"layout\":{\"filter\":{}},\"later\":true}");
        assertThat(file().load())
                .isEqualTo(new SettingsFile.Loaded.Read(Settings.DEFAULT.with(new Profiles(List.of(new Profile(
                        "a",
                        "",
                        new ConnectionSettings("h:1", "", null, ConnectionSettings.DETECT),
                        ProfileMarks.NONE,
                        TokenStorage.NONE,
                        null,
                        null))))));
    }

    @Test
    void eachDamagedFileIsRenamedToAnUnusedName() throws IOException {
        for (String damaged : List.of("first", "second", "third")) {
            write(damaged);
            assertThat(file().load()).isInstanceOf(SettingsFile.Loaded.Unreadable.class);
        }
        assertThat(names()).containsExactly("console.json.aside", "console.json.aside-2", "console.json.aside-3");
        assertThat(Files.readString(path().resolveSibling("console.json.aside")))
                .isEqualTo("first");
    }

    @Test
    void aFullDiskIsReportedAndKeepsTheOldFile() throws IOException {
        assumeTrue(Files.isWritable(Path.of("/dev/full")), "this system has no /dev/full to stand for a full disk");
        assertThat(file().save(SOME)).isEmpty();
        Files.createSymbolicLink(path().resolveSibling("console.json.backup"), Path.of("/dev/full"));
        assertThat(file().save(SOME.withTheme(Theme.LIGHT)))
                .hasValueSatisfying(sentence -> assertThat(sentence.toString())
                        .contains("could not be written")
                        .contains(path().toString()));
        assertThat(file().load()).isEqualTo(new SettingsFile.Loaded.Read(SOME));
    }

    @Test
    void anUnwritablePathIsReported() throws IOException {
        Files.writeString(folder.resolve("ticketing"), "a file where the folder should be");
        assertThat(file().save(SOME))
                .hasValueSatisfying(sentence -> assertThat(sentence.toString()).contains("could not be written"));
        assertThat(file().load().settings()).isEqualTo(Settings.DEFAULT);
    }

    @Test
    void theStoreWritesPendingChangesOnClose() {
        try (SettingsStore store = new SettingsStore(file(), Settings.DEFAULT, _ -> {})) {
            store.change(now -> now.withTheme(Theme.DARK));
            store.change(now -> now.withLayoutChange(layout -> layout.withColumn("KEY", new Column(true, 300))));
        }
        assertThat(file().load().settings())
                .isEqualTo(Settings.DEFAULT
                        .withTheme(Theme.DARK)
                        .withLayoutChange(layout -> layout.withColumn("KEY", new Column(true, 300))));
    }

    @Test
    void theStoreReportsAFailedWrite() throws IOException {
        Files.writeString(folder.resolve("ticketing"), "a file where the folder should be");
        BlockingQueue<String> told = new LinkedBlockingQueue<>();
        try (SettingsStore store =
                new SettingsStore(file(), Settings.DEFAULT, problem -> told.add(problem.toString()))) {
            store.change(now -> now.withTheme(Theme.DARK));
        }
        assertThat(told).singleElement().asString().contains("could not be written");
    }

    @Test
    void theStoreWritesNothingWhenNothingChanged() {
        try (SettingsStore store = new SettingsStore(file(), SOME, _ -> {})) {
            store.change(now -> now.withTheme(Theme.DARK));
        }
        assertThat(path()).doesNotExist();
    }

    @Test
    void timesAndKeywordsAreReadAsPeopleTypeThem() throws IOException {
        write("{profiles: [{access: {client: 'a:1', tls: 'OFF', wire: ' 0.4'}, used: '2026-12-17 07:00:00+0100'}]}");

        Profile read = file().profiles().all().getFirst();

        assertThat(read.used()).isEqualTo("2026-12-17T06:00:00Z");
        assertThat(read.target().orElseThrow().tls()).isEqualTo(new ClientTls.Off());
        assertThat(read.access().wireVersion()).contains(WireVersion.V0_4);
    }
}
