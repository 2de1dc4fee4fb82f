package io.ticketing.app.console.pages.names;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.SettingsStore;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.NameField;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.ReverseDnsCache;
import io.ticketing.app.operations.settings.names.ServerNames;
import io.ticketing.app.operations.testing.Observed;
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
                        .map(server ->
                                file.readNames(server, _ -> {}).declared().of(key)))
                .containsExactly(answer.expectation(), answer.expectation(), Expectation.NONE);

        start();
        assertThat(named("a")).isEqualTo("a (billing)");
        model.withdraw(answer);
        assertThat(named("a")).isEqualTo("a (billing)");
        assertThat(told.getLast()).isEqualTo(Expectation.NONE);
        assertThat(notices).isEmpty();
    }
}
