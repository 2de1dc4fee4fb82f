package io.ticketing.app.console.pages.names;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.SettingsStore;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.NameField;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.NamesFile;
import io.ticketing.app.operations.settings.names.ReverseDnsCache;
import io.ticketing.app.operations.settings.names.ServerNames;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.settings.names.SharedNames;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.Judge;
import io.ticketing.observer.proto.NamesEntry;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NamesViewModelTest {
    private static final Optional<Target> ORDERS = Optional.of(Target.at(new HostPort("orders.example", 5225)));
    private static final Optional<Target> STOCK = Optional.of(Target.at(new HostPort("stock.example", 5225)));

    private static final NameRow BILLING = new NameRow("a", "", new Service("billing", "", "", ""));

    private final ServerNames names = new ServerNames(new ReverseDnsCache(_ -> "host.example", Runnable::run, () -> 0));
    private final Queue<Runnable> disk = new ArrayDeque<>();
    private final List<Problem> notices = new ArrayList<>();

    @TempDir
    private Path folder;

    private SettingsStore settings;
    private NamesViewModel model;

    @BeforeEach
    void start() {
        SettingsFile file = new SettingsFile(folder.resolve("console.json"));
        settings = new SettingsStore(file, file.load().settings(), notices::add);
        model = new NamesViewModel(settings, names, disk::add, Runnable::run, notices::add);
        model.moveTo(ORDERS);
    }

    @AfterEach
    void stop() {
        settings.close();
    }

    private String named(String key) {
        while (!disk.isEmpty()) {
            disk.remove().run();
        }
        return names.key(Key.of(key));
    }

    private void add(String prefix, String service) {
        model.put(null, Map.of(NameField.PREFIX, prefix, NameField.SERVICE, service), () -> {});
    }

    @Test
    void namesAndThePermissionToLookUpBelongToOneServerAndOutlastARestart() {
        add("a", "billing");
        model.allowLookup(true);
        assertThat(named("a")).isEqualTo("a (billing)");
        model.tick(60 * Observed.SECOND);
        model.moveTo(STOCK);
        assertThat(named("a")).as("read for the server before").isEqualTo("a");
        assertThat(names.isEmpty()).isTrue();
        stop();
        start();
        assertThat(named("a")).isEqualTo("a (billing)");
        assertThat(model.isLookupAllowed()).isTrue();
    }

    @Test
    void aFileWithABadRowIsUsedAndItsWarningIsShownOnce() throws IOException {
        Path shared = Files.writeString(folder.resolve("team.csv"), "prefix,service\nno key,shop\na,billing");
        model.open(shared);
        assertThat(named("a")).isEqualTo("a (billing)");
        model.tick(60 * Observed.SECOND);
        assertThat(named("a")).isEqualTo("a (billing)");
        assertThat(notices).singleElement().asString().contains("team.csv", "Line 2");
        assertThat(model.warnings()).singleElement().asString().startsWith("Line 2");
        Files.writeString(shared, "prefix,service\nkey:,shop\na,billing");
        model.tick(120 * Observed.SECOND);
        assertThat(named("key:1")).isEqualTo("key:1 (shop)");
        assertThat(model.warnings()).isEmpty();
    }

    @Test
    void aSharedFileIsReloadedKeepsOthersAdditionsAndIsReportedOnceWhenItBreaks() throws IOException {
        Path shared = Files.writeString(folder.resolve("team.csv"), "prefix,service\na,billing");
        model.open(shared);
        assertThat(named("a")).isEqualTo("a (billing)");
        Files.writeString(shared, "prefix,service\nb,theirs");
        add("c", "ours");
        assertThat(List.of(named("a"), named("b"), named("c"))).containsExactly("a", "b (theirs)", "c (ours)");
        Files.writeString(shared, "prefix,service\nb,");
        for (long minute = 1; minute <= 2; minute++) {
            model.tick(minute * 60 * Observed.SECOND);
            assertThat(named("b")).isEqualTo("b (theirs)");
        }
        assertThat(notices).singleElement().asString().contains("team.csv", "Line 2");
        Files.writeString(shared, "prefix,service\nb,mended");
        model.tick(180 * Observed.SECOND);
        assertThat(named("b")).isEqualTo("b (mended)");
    }

    @Test
    void anAnswerBesideAHandWrittenFileReachesTheAnalysisAndCommandsAndCanBeWithdrawn() throws IOException {
        Key key = Key.of("leader");
        NameRow answer = NameRow.declaring("leader", Expectation.of(KeyUse.LEADER));
        List<Expectation> told = new ArrayList<>();
        model.open(Files.writeString(folder.resolve("team.csv"), "prefix,service\n# Ask Ida.\na,billing"));
        assertThat(named("a")).isEqualTo("a (billing)");
        names.onDeclared(declared -> told.add(declared.of(key)));

        model.declare(List.of(answer), () -> {}, notices::add);
        assertThat(named("a")).isEqualTo("a (billing)");
        assertThat(told).containsExactly(Expectation.NONE, answer.expectation());
        assertThat(model.isPersonal(answer)).isTrue();

        stop();
        SettingsFile file = new SettingsFile(folder.resolve("console.json"));
        HostPort observer = ORDERS.orElseThrow().observer();
        assertThat(Stream.of(ORDERS.orElseThrow(), new Target("a recording", observer, observer), STOCK.orElseThrow())
                        .map(server -> file.readNames(server, _ -> {})
                                .table()
                                .declared()
                                .of(key)))
                .containsExactly(answer.expectation(), answer.expectation(), Expectation.NONE);

        start();
        assertThat(named("a")).isEqualTo("a (billing)");
        model.withdraw(answer);
        assertThat(named("a")).isEqualTo("a (billing)");
        assertThat(told.getLast()).isEqualTo(Expectation.NONE);
        assertThat(notices).isEmpty();
    }

    private void share(NamesEntry entry) {
        model.follow(Journal.of(
                new ClockMapping(0, 1),
                List.of(JournalEntry.newBuilder()
                        .setId(SharedNames.ID)
                        .setNames(entry)
                        .build())));
    }

    private void shareBilling() {
        share(SharedNames.pack(
                new NameTable(List.of(BILLING)),
                Judge.newBuilder().setId("judge").build()));
    }

    @Test
    void rowsThatAreAddedLieOverTheMonitorsAndAreSavedWithoutThem() {
        shareBilling();
        assertThat(names.isEmpty()).as("not parsed on the caller's thread").isTrue();
        add("b", "mine");

        assertThat(List.of(named("a"), named("b"))).containsExactly("a (billing)", "b (mine)");
        assertThat(model.allRows()).map(model::isShared).containsExactly(false, true);
        assertThat(new NamesFile(model.file().orElseThrow()).read().rows()).doesNotContain(BILLING);
    }

    @Test
    void aChosenFileReplacesTheMonitorsTableUntilTheUserGoesBack() throws IOException {
        shareBilling();
        model.open(Files.writeString(folder.resolve("team.csv"), "prefix,service\nb,theirs"));
        assertThat(List.of(named("a"), named("b"))).containsExactly("a", "b (theirs)");

        model.useShared();
        assertThat(List.of(named("a"), named("b"))).containsExactly("a (billing)", "b");
        assertThat(notices).isEmpty();
    }

    @Test
    void savingAllRowsLosesNoNameAlthoughTheFileReplacesTheMonitorsTable() {
        shareBilling();
        add("b", "mine");
        assertThat(named("b")).isEqualTo("b (mine)");

        model.saveAs(folder.resolve("all.yaml"));

        assertThat(List.of(named("a"), named("b"))).containsExactly("a (billing)", "b (mine)");
        assertThat(model.replacesShared()).isTrue();
    }

    @Test
    void aTableThatIsParsedAfterItHasGoneIsNotUsed() {
        shareBilling();
        model.follow(Journal.NONE);

        assertThat(named("a")).isEqualTo("a");
    }

    @Test
    void aBrokenTableOfTheMonitorIsReportedOnce() {
        NamesEntry broken = NamesEntry.newBuilder()
                .setYamlGzip(ByteString.copyFromUtf8("?"))
                .build();
        share(broken);
        share(broken);

        assertThat(named("a")).isEqualTo("a");
        assertThat(notices).hasSize(1).isEqualTo(model.warnings());
    }
}
