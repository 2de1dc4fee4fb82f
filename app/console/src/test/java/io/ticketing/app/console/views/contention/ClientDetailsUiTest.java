package io.ticketing.app.console.views.contention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.ShownRows;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.OwnNames;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the way from a dead pod's address to the release of its keys, beside a healthy pod whose address begins like it. */
@Tag("window")
class ClientDetailsUiTest extends ConsoleTestBase {

    @BeforeEach
    void letAPodDie() {
        openConsole(Settings.Theme.LIGHT, 1_280, 720);
        console.connect();
        ScriptedLocks locks = new ScriptedLocks(System.nanoTime() - 60 * Observed.SECOND);
        locks.script.leaseSeconds = 900;
        locks.hold(7, "shard:1")
                .hold(7, "shard:2")
                .hold(700, "shard:3")
                .hold(710, "shard:4")
                .after(10);
        locks.disconnect("shard:1").disconnect("shard:2").queue(700, "shard:1").queue(700, "shard:1");
        console.network.snapshot(locks.keys());
        console.network.send(new Signal.Events(locks.script.take(), 0));
    }

    @Test
    void aWholeAddressInTheFilterMeansThatHost() {
        robot.clickOn("#key-filter").write("10.0.3.7");
        awaitRows("keys-table", "KEY", "shard:1", "shard:2");
        robot.write("0");
        awaitRows("keys-table", "KEY", "shard:3");

        console.open("clients");
        robot.clickOn("#contention-filter").write("10.0.3.7");
        awaitRows("clients-table", "address", "10.0.3.7");
    }

    @Test
    void theSearchOpensAClientWhoseKeysOneForceReleaseFrees() {
        open("10.0.3.7");
        awaitRows("client-locks", "LOCK_KEY", "shard:1", "shard:2");

        robot.type(KeyCode.F);
        await().untilAsserted(() -> assertThat(robot.textsOf("#force-release-dialog"))
                .contains("shard:1", "shard:2")
                .doesNotContain("shard:3", "shard:4"));
    }

    @Test
    void theForceReleaseSaysThatAHostHasSeveralClients() {
        console.network.change(Observed.heldBy("feed:1", 901, "10.0.8.4:4000", 1L << 40, 81, WireVersion.V0_3));
        console.network.change(Observed.heldBy("feed:2", 902, "10.0.8.4:4001", 1L << 50, 82, WireVersion.V0_3));
        open("10.0.8.4");
        awaitRows("client-locks", "LOCK_ROLE", "holds 2");

        robot.type(KeyCode.F);
        robot.awaitText("#force-release-dialog", "The locks belong to 2 clients or connections of one host, 10.0.8.4.");
    }

    @Test
    void aClientListsWhatItHoldsAndWhatItWaitsFor() {
        open("10.0.3.70");
        awaitRows("client-locks", "LOCK_ROLE", "holds", "waits × 2");
        awaitRows("client-locks", "LOCK_KEY", "shard:3", "shard:1");

        robot.type(KeyCode.ESCAPE);
        await().untilAsserted(() ->
                assertThat(ShownRows.of(console.window, "clients-table")).hasSize(3));
    }

    @Test
    void aServiceIsFoundByItsNameAndTheConsoleTellsOnceWhenItIsFree() {
        robot.interact(() -> console.names.use(new OwnNames(
                new NameTable(List.of(new NameRow("", "10.0.3.70/31", new Service("customs", "", "", "")))), true)));
        robot.push(KeyCode.CONTROL, KeyCode.K).write("customs").type(KeyCode.ENTER);
        awaitRows("client-locks", "LOCK_KEY", "shard:3", "shard:4", "shard:1");
        assertThat(ShownRows.figures(console.window, "client-stakes"))
                .containsEntry("Holds now", "2 keys")
                .containsEntry("Usually holds", "all the time")
                .containsEntry("Could block", "10.0.3.7");
        assertThat(robot.isVisible("#client-release")).isFalse();

        robot.clickOn("#client-free")
                .interact(() -> console.select(Key.of("shard:1")))
                .clickOn("#details-free");
        robot.awaitText("#awaited-toggle", "2 not yet free");
        robot.clickOn("#awaited-toggle");
        await().until(() -> isShownAfterReport("#awaited", "Still taken: shard:1."));
        robot.clickOn(robot.lookup("#awaited-cancel").nth(1).<Node>query());
        robot.awaitText("#awaited-toggle", "1 not yet free");

        robot.interact(() -> console.stage.setIconified(true));
        List.of("shard:1", "shard:3", "shard:4").forEach(console.network::drop);
        await().until(() -> isShownAfterReport("#notice", "customs was free at"));
        assertThat(console.desktopNotices)
                .filteredOn(text -> text.contains("was free"))
                .hasSize(1);
    }

    /** Sends statistics, as a server does every second, and returns whether the text is shown. */
    private boolean isShownAfterReport(String query, String text) {
        console.network.sendStatistics(3, 0);
        return robot.textsOf(query).stream().anyMatch(shown -> shown.contains(text));
    }

    private void open(String host) {
        robot.push(KeyCode.CONTROL, KeyCode.K).write(host);
        await().untilAsserted(() -> assertThat(robot.textsOf("#palette-found")).contains(host + " client"));
        robot.type(KeyCode.ENTER);
    }

    private void awaitRows(String table, String column, String... texts) {
        await().untilAsserted(() -> assertThat(ShownRows.of(console.window, table))
                .extracting(row -> row.get(column))
                .containsExactly(texts));
    }
}
