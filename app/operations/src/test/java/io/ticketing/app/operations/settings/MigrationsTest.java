package io.ticketing.app.operations.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.settings.Layout.Column;
import io.ticketing.app.operations.settings.Layout.Window;
import io.ticketing.app.operations.settings.Settings.DisplaySettings;
import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.app.operations.settings.Settings.Motion;
import io.ticketing.app.operations.settings.Settings.Theme;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the migrations with files that older versions actually wrote. */
class MigrationsTest {
    private static final String VERSION_1 = """
            {
              "version" : 1,
              "servers" : [ { "name" : "orders", "client" : "db7:5225", "observer" : "db7:5325" } ],
              "theme" : "LIGHT",
              "columns" : { },
              "window" : null
            }""";

    private static final String VERSION_2 = """
            {
              "version" : 2,
              "servers" : [ {
                "name" : "prod-eu",
                "client" : "10.0.3.1:5225, 10.0.3.2:5225, 10.0.3.3:5225",
                "observer" : "10.0.3.1:5325, 10.0.3.2:5325, 10.0.3.3:5325",
                "tls" : "ca:/etc/ca.pem",
                "production" : true,
                "readOnly" : false
              }, {
                "name" : "[::1]:6000",
                "client" : "[::1]:6000",
                "observer" : "[::1]:6100",
                "tls" : "off",
                "production" : false,
                "readOnly" : true
              } ],
              "theme" : "DARK",
              "columns" : { "TOKEN" : { "visible" : false, "width" : 120.0 } },
              "window" : { "x" : 10.0, "y" : 20.0, "width" : 1280.0, "height" : 800.0, "maximized" : false },
              "comfort" : { "language" : "GERMAN", "percent" : 125, "motion" : "REDUCED" }
            }""";

    @TempDir
    private Path folder;

    private SettingsFile.Loaded load(String text) throws IOException {
        Path path = folder.resolve("console.json");
        Files.writeString(path, text);
        return new SettingsFile(path).load();
    }

    private static Profile server(String name, ConnectionSettings settings, ProfileMarks marks) {
        return new Profile(name, "", settings, marks, TokenStorage.NONE, null, null);
    }

    @Test
    void allSettingsOfVersion2AreMigrated() throws IOException {
        Profile prod = server(
                "prod-eu",
                new ConnectionSettings(
                        "10.0.3.1:5225, 10.0.3.2:5225, 10.0.3.3:5225",
                        "10.0.3.1:5325, 10.0.3.2:5325, 10.0.3.3:5325",
                        "ca:/etc/ca.pem",
                        ConnectionSettings.DETECT),
                new ProfileMarks(ProfileMarks.Colour.NONE, true, false));
        Profile local = server(
                "[::1]:6000",
                new ConnectionSettings("[::1]:6000", "[::1]:6100", "off", ConnectionSettings.DETECT),
                new ProfileMarks(ProfileMarks.Colour.NONE, false, true));
        Layout layout = new Layout(
                Map.of("TOKEN", new Column(false, 120)),
                new Window(10, 20, 1280, 800, false),
                Layout.Filter.NONE,
                Map.of(),
                List.of(),
                false);

        assertThat(load(VERSION_2))
                .isEqualTo(new SettingsFile.Loaded.Read(Settings.DEFAULT
                        .with(new Profiles(List.of(prod, local)))
                        .withTheme(Theme.DARK)
                        .withLayoutChange(_ -> layout)
                        .withComfort(DisplaySettings.DEFAULT
                                .with(Language.GERMAN)
                                .with(125)
                                .with(Motion.REDUCED))));
    }

    @Test
    void aFileOfVersion1GoesThroughEveryStep() throws IOException {
        Settings settings = load(VERSION_1).settings();

        assertThat(settings.theme()).isEqualTo(Theme.LIGHT);
        assertThat(settings.profiles().all())
                .containsExactly(server(
                        "orders",
                        new ConnectionSettings("db7:5225", "db7:5325", null, ConnectionSettings.DETECT),
                        ProfileMarks.NONE));
        assertThat(settings.profiles().all().getFirst().target()).isPresent();
    }

    @Test
    void migratedSettingsAreSavedInTheCurrentVersionAndReadBack() throws IOException {
        Settings settings = load(VERSION_2).settings();
        SettingsFile file = new SettingsFile(folder.resolve("console.json"));

        assertThat(file.save(settings)).isEmpty();
        assertThat(file.load().settings()).isEqualTo(settings);
        assertThat(Files.readString(folder.resolve("console.json"))).contains("\"version\" : " + Settings.VERSION);
    }

    /** Returns a server's migrated layout, after checking that the global one is migrated alike and without a complaint. */
    private Layout layoutOfVersion4(String stored) throws IOException {
        Settings settings = load("{version: 4, layout: " + stored + ", profiles: [{access: {client: 'a:1'}, layout: "
                        + stored + "}]}")
                .settings();

        assertThat(new SettingsFile(folder.resolve("console.json")).mistakes()).isEmpty();
        assertThat(settings.profiles().all().getFirst().layout()).isEqualTo(settings.layout());
        return settings.layout();
    }

    @Test
    void columnsThatNobodyChoseOrDraggedGetTheDefaults() throws IOException {
        Layout layout = layoutOfVersion4("""
                {columns: {KEY: {visible: true, width: 190.00000000000006},
                           OWNER: {visible: true, width: 160.0},
                           LEASE: {visible: true, width: 60.0}}}""");

        assertThat(layout.columns())
                .isEqualTo(Map.of(
                        "KEY", new Column(true, 0), "OWNER", new Column(true, 160), "LEASE", new Column(false, 0)));
    }

    @Test
    void whoeverHidAColumnKeepsTheOthers() throws IOException {
        Layout layout = layoutOfVersion4(
                "{columns: {OWNER: {visible: false, width: 76.0}, LEASE: {visible: true, width: 60.0}}}");

        assertThat(layout.columns()).isEqualTo(Map.of("OWNER", new Column(false, 0), "LEASE", new Column(true, 0)));
    }

    @Test
    void theChoicesAmongTheDividersKeepTheirEffect() throws IOException {
        Layout layout = layoutOfVersion4("""
                {columns: {LEASE: {visible: true, width: 60.0}},
                 splits: {columnsChosen: 1.0, eventsOpen: 1.0, events: 0.7}}""");

        assertThat(layout)
                .isEqualTo(Layout.DEFAULT
                        .withColumn("LEASE", new Column(true, 0))
                        .withSplit("events", 0.7)
                        .withEventsOpen(true));
        assertThat(layoutOfVersion4("{splits: {eventsOpen: 0.0}}")).isEqualTo(Layout.DEFAULT);
    }

    @Test
    void theLimitsOnKeptEventsAreDroppedWithoutAComplaint() throws IOException {
        String old = "{version: 4, profiles: [], history: {events: 20000, mebibytes: 100}}";
        SettingsFile file = new SettingsFile(folder.resolve("console.json"));

        assertThat(load(old)).isEqualTo(new SettingsFile.Loaded.Read(Settings.DEFAULT));
        assertThat(file.mistakes()).isEmpty();
        assertThat(ProfileExchange.read(old.getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(new ProfileExchange.Read.Found(List.of(), List.of()));
    }

    @Test
    void profilesExportedByAnOlderVersionCanBeImported() {
        String old = "{\"version\":2,\"profiles\":[{\"name\":\"x\",\"client\":\"a:1\",\"observer\":\"a:2\","
                + "\"tls\":\"system\",\"production\":true,\"readOnly\":false}]}";

        assertThat(ProfileExchange.read(old.getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(new ProfileExchange.Read.Found(
                        List.of(server(
                                "x",
                                new ConnectionSettings("a:1", "a:2", "system", ConnectionSettings.DETECT),
                                new ProfileMarks(ProfileMarks.Colour.NONE, true, false))),
                        List.of()));
    }

    @Test
    void unknownVersionsAreUnreadable() throws IOException {
        for (String version : List.of("0", "-1", "6", "99", "\"two\"", "null", "{}")) {
            assertThat(load("{\"version\":" + version + ",\"servers\":[]}"))
                    .as("version %s", version)
                    .isInstanceOf(SettingsFile.Loaded.Unreadable.class);
        }
    }
}
