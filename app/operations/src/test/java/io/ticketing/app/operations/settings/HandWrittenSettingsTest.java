package io.ticketing.app.operations.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Reads and saves settings files that have mistakes, or parts from a newer version. */
class HandWrittenSettingsTest {
    private static final Target ORDERS = Target.at(new HostPort("a", 1));

    @TempDir
    private Path folder;

    private SettingsFile file() {
        return new SettingsFile(folder.resolve("console.json"));
    }

    private void write(String text) throws IOException {
        Files.writeString(file().path(), text);
    }

    private JsonNode stored(String pointer) throws IOException {
        return SettingsJson.parse(Files.readAllBytes(file().path())).at(pointer);
    }

    private String mistakes() {
        return file().mistakes().toString();
    }

    private Safeguards marks() throws IOException {
        return file().profiles().safeguardsOf(ORDERS, ORDERS.clients());
    }

    private void inAConsole(Consumer<SettingsStore> work) {
        try (SettingsStore console = new SettingsStore(file(), file().load().settings(), problem -> {
            throw new AssertionError(problem);
        })) {
            work.accept(console);
        }
    }

    private void useAndRestyle() throws IOException {
        inAConsole(console -> {
            new SavedServers(console).noteUse("a:1", Instant.EPOCH);
            console.change(now -> now.withComfort(now.comfort().with(Settings.Motion.REDUCED)));
        });
        assertThat(stored("/comfort/motion").asString()).isEqualTo("REDUCED");
    }

    private static Profile server(String name, String client) {
        return Profile.of(Target.at(HostPort.parse(client, 0)).named(name), "", ProfileMarks.NONE, TokenStorage.NONE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            access: {client: 'a:1'}, readOnly: true                           | readOnly                  | false | true
            access: {client: 'a:1', readOnly: true}                           | access/readOnly           | false | true
            access: {client: 'a:1'}, marks: {readOnyl: true}                  | marks/readOnyl            | false | true
            access: {client: 'a:1'}, marks: {readOnly: 'yes'}                 | marks/readOnly            | false | true
            access: {client: 'a:1'}, marks: {readOnly: true, readOnly: false} | marks/readOnly            | false | true
            access: {client: 'a:1'}, marks: {readonly: true, readOnly: false} | marks/readonly            | false | true
            access: {client: 'a:1'}, marks: ['read-only', 'prod']             | marks                     | true  | true
            access: {client: 'a:1'}, mark: {production: true}                 | mark                      | true  | false
            client: 'a:1', marks: {readOnly: true}                            | client                    | false | true
            acess: {client: 'a:1'}, marks: {production: true}                 | acess                     | true  | false
            access: {client: 'a:1'}, readOnly: false                          | readOnly                  | false | false
            access: {client: 'a:1'}, marks: 'read-only, production'           | marks                     | true  | true
            access: {client: 'a:1'}, marks: {readOnly: true}, marks: {}       | marks                     | false | true
            access: {client: 'a:1'}, readOnlyReason: 'was frozen'             | readOnlyReason            | false | false
            access: {client: 'a:1'}, protection: 'tls'                        | protection                | false | false
            access: {client: 'a:1'}, productionTwin: true                     | productionTwin            | false | false
            access: {client: 'a:1'}, notes: {prod: 'see db9'}                 | notes                     | false | false
            access: {client: 'a:1'}, remarks: 'prod'                          | remarks                   | false | false
            access: {client: 'a:1'}, product: 'shop'                          | product                   | false | false
            access: {client: 'a:1'}, marks: {colour: 'pink'}                  | marks/colour              | false | false
            access: {client: 'a:1', tls: 'sytem'}                             | access/tls                | false | false
            access: {client: 'a:1', wire: '0.5'}                              | access/wire               | false | false
            access: {client: 'a:1'}, layout: {filter: {later: 1}}             | layout/filter/later       | false | false
            access: {client: 'a:99999'}                                       | access/client             | false | false
            """)
    void aMistakeInAServerIsReportedFailsSafeAndOutlivesASave(
            String fields, String field, boolean production, boolean readOnly) throws IOException {
        write("{version: 3, profiles: [7, {access: {client: 'b:1'}}, {name: 'orders', " + fields + "}]}");

        for (int saves = 0; saves < 2; saves++) {
            assertThat(mistakes()).containsPattern("Saved server orders: [^\"]*\"\\Q" + field + "\\E\"");
            assertThat(marks()).isEqualTo(new Safeguards(production, readOnly));
            useAndRestyle();
        }
    }

    @Test
    void unknownSettingsAndEntriesWithoutAnAddressAreReportedAndKept() throws IOException {
        write("{version: 3, later: {secret: 'hunter2'}, theme: 'pink', comfort: {percent: 120},"
                + " profiles: [{name: 'lost', address: 'a:1'}], names: [{client: 'a:1', fiel: 'n.csv'}]}");

        useAndRestyle();

        assertThat(mistakes())
                .contains("\"later\"", "\"theme\"", "\"comfort/percent\"", "\"names/1/fiel\"", "lost has no address")
                .doesNotContain("hunter2");
        assertThat(stored("/later/secret").asString()).isEqualTo("hunter2");
        assertThat(stored("/comfort/percent").asInt()).isEqualTo(120);
        assertThat(stored("/profiles/0/address").asString()).isEqualTo("a:1");
    }

    @Test
    void otherSpellingsAndAFileThatTheConsoleWroteAreNoMistakes() throws IOException {
        write("{Theme: 'dark', profiles: [{access: {Client: 'a:1', tls: 'System'}, marks: {'read-only': true}}]}");
        assertThat(file().mistakes()).isEmpty();

        useAndRestyle();

        assertThat(file().mistakes()).isEmpty();
        assertThat(marks().readOnly()).isTrue();
    }

    @Test
    void aFileWithoutAVersionKeepsMarksThatAreInTheirPlace() throws IOException {
        write("{profiles: [{client: 'a:1', marks: {readOnly: true}}]}");

        assertThat(marks().readOnly()).isTrue();
    }

    @Test
    void aWayToConnectThatCannotBeReadIsNotReplacedByADefault() throws IOException {
        write("{profiles: [{access: {client: 'a:1', tls: {ca: 'ca.pem'}}}]}");

        assertThat(file().tryRead()).isEmpty();
    }

    @Test
    void aStrayFollowsItsServerAndGoesOnlyWithWhatItStandsFor() throws IOException {
        write("{theme: 'pink', profiles: [{name: 'orders', access: {client: 'b:1'}, note: 'mine', readOnly: true}]}");

        inAConsole(console -> {
            SavedServers servers = new SavedServers(console);
            servers.save(server("orders", "a:1"), servers.now().all().getFirst(), "b:1");
            console.change(now -> now.withTheme(Settings.Theme.DARK));
        });

        assertThat(file().profiles().all()).containsExactly(server("orders", "a:1"));
        assertThat(file().mistakes()).singleElement().asString().contains("orders", "\"note\"");
    }

    @Test
    void aNameThatTwoServersHaveOpensNeitherAndBothStayUntilOneIsRenamed() throws IOException {
        write("{profiles: [{name: 'orders', access: {client: 'a:1'}}, {name: 'Orders', access: {client: 'b:1'}}]}");
        useAndRestyle();

        Profiles both = file().profiles();
        assertThat(both.all()).map(Profile::name).containsExactly("orders", "Orders");
        assertThat(both.named("orders")).isEmpty();
        assertThat(both.ambiguities()).singleElement().asString().contains("a:1; b:1", "Rename");

        inAConsole(console ->
                new SavedServers(console).save(server("test", "b:1"), both.all().getLast(), "b:1"));
        assertThat(file().profiles().named("orders")).map(Profile::id).contains("a:1");
    }

    @Test
    void twoEntriesOfOneAddressBothOutliveASave() throws IOException {
        write("{profiles: [{name: 'one', access: {client: 'a:1'}},"
                + " {name: 'two', access: {client: 'a:1'}, marks: {readOnly: true}}]}");

        useAndRestyle();

        assertThat(file().profiles().all()).map(Profile::name).containsExactly("one", "two");
        assertThat(marks().readOnly()).isTrue();
    }

    @Test
    void anImportReportsAMisplacedMarkAppliesItAndTakesNoName() throws IOException {
        write("{profiles: [{name: 'orders', access: {client: 'a:1'}, readOnly: true},"
                + " {name: 'stock', access: {client: 'c:1'}}, {name: 'stock', access: {client: 'd:1'}}]}");
        var found = (ProfileExchange.Read.Found) ProfileExchange.read(Files.readAllBytes(file().path()));

        Profiles all = new Profiles(List.of(server("orders", "b:1"))).withImported(found.profiles());

        assertThat(found.mistakes())
                .map(Problem::toString)
                .singleElement()
                .asString()
                .contains("orders", "readOnly");
        assertThat(all.all()).map(Profile::name).containsExactly("orders", "orders (a:1)", "stock", "stock (d:1)");
        assertThat(all.safeguardsOf(ORDERS, ORDERS.clients()).readOnly()).isTrue();
    }

    @Test
    void aRunningConsoleReportsAFileThatAnEditorHasBrokenAndKeepsItsMarks() throws IOException {
        write("{profiles: [{access: {client: 'a:1'}, marks: {readOnly: true}}]}");
        try (SettingsStore console = new SettingsStore(file(), file().load().settings(), _ -> {})) {
            write("{profiles: [");
            console.poll();

            assertThat(console.mistakes()).singleElement().asString().contains("not valid JSON");
            assertThat(console.current().profiles().all().getFirst().marks().readOnly())
                    .isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            readOnly: true                                                       | It protects no server
            profiles: [{access: {client: 'a:99999'}, marks: {readOnly: true}}]   | Its marks protect no server
            profiles: [{access: {client: 'a:1'}, tls: 'system'}]                 | has no effect
            profiles: [{access: {client: 'a:1'}, folder: 'x', folder: 'y'}]      | is given more than once
            profiles: [{access: {client: 'a:1'}, ro: 'yes'}]                     | The server counts as read-only
            """)
    void aWarningSaysWhatFollowsFromTheMistake(String fields, String sentence) throws IOException {
        write("{version: 3, " + fields + "}");

        assertThat(file().mistakes()).singleElement().asString().contains(sentence);
    }

    @Test
    void inANewerFileOnlyAMisspeltMarkIsAMistake() throws IOException {
        write("{version: 9, later: 1, profiles: [{access: {client: 'a:1'}, later: 2,"
                + " marks: {readOnly: false, production: false, readOnyl: true}}]}");

        assertThat(file().mistakes()).singleElement().asString().contains("readOnyl");
        assertThat(marks().readOnly()).isTrue();
    }

    @Test
    void takingOffAGuessedMarkRemovesOnlyTheValueThatCounted() throws IOException {
        write("{profiles: [{name: 'orders', access: {client: 'a:1'}, notes: {prod: true, oncall: 'x'}}]}");

        inAConsole(console -> console.change(now -> now.with(now.profiles().with(server("orders", "a:1")))));

        assertThat(marks()).isEqualTo(Safeguards.NONE);
        assertThat(stored("/profiles/0/notes")).hasToString("{\"oncall\":\"x\"}");
    }

    @Test
    void repeatedFieldsAndTwinEntriesKeepAllTheirValues() throws IOException {
        write("{note: 'v1', note: 'v2', note: 'v3', names: [{x: 'v4'}, {x: 'v5'}],"
                + " profiles: [{access: {client: 'a:1'}, x: 'v6'}, {access: {client: 'a:1'}, x: 'v7'}]}");

        useAndRestyle();

        assertThat(file().path()).content().contains("v1", "v2", "v3", "v4", "v5", "v6", "v7");
    }

    @Test
    void eachFileWithCommentsIsCopiedBeforeItIsRewritten() throws IOException {
        for (String text : List.of("{} // first", "{folder: 'http://no.comment',}", "{} # second", "{} // first")) {
            write(text);
            useAndRestyle();
        }

        assertThat(folder.resolve("console.json.commented")).hasContent("{} // first");
        assertThat(folder.resolve("console.json.commented-2")).hasContent("{} # second");
        assertThat(folder.resolve("console.json.commented-3")).doesNotExist();
    }

    @Test
    void aMarkThatCouldNotBeSavedIsSavedWhenTheFileIsRepaired() throws Exception {
        String sound = "{profiles: [{name: 'orders', access: {client: 'a:1'}}]}";
        write(sound);
        BlockingQueue<Problem> problems = new LinkedBlockingQueue<>();
        try (SettingsStore console = new SettingsStore(file(), file().load().settings(), problems::add)) {
            write("{profiles: [");
            Profile marked = server("orders", "a:1").with(new ProfileMarks(ProfileMarks.Colour.NONE, false, true));
            console.change(now -> now.with(now.profiles().with(marked)));
            assertThat(problems.poll(1, TimeUnit.MINUTES)).asString().contains("could not be written");
            console.poll();
            write(sound);
            console.poll();

            assertThat(marks().readOnly()).isTrue();
        }
        assertThat(problems).isEmpty();
    }

    @Test
    void aNewerFileIsExplainedOnceHoweverMuchChanges() throws Exception {
        write("{version: 9, profiles: []}");
        BlockingQueue<Problem> problems = new LinkedBlockingQueue<>();
        try (SettingsStore console = new SettingsStore(file(), file().load().settings(), problems::add)) {
            console.change(now -> now.with(now.profiles().with(server("orders", "a:1"))));
            assertThat(problems.poll(1, TimeUnit.MINUTES)).asString().contains("use the newer version");
            console.poll();
            console.change(now -> now.withTheme(Settings.Theme.DARK));
        }
        assertThat(problems).isEmpty();
    }
}
