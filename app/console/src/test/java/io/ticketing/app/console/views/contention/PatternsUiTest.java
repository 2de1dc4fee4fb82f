package io.ticketing.app.console.views.contention;

import static io.ticketing.app.console.testing.UiRobot.isShown;
import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.kit.Links;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LeasedServer;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.settings.AlarmSettings;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.OwnNames;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.nio.file.Files;
import java.util.List;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.TableView;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("window")
class PatternsUiTest extends ConsoleTestBase {

    @BeforeEach
    void connect() {
        openConsole(Settings.Theme.LIGHT, 1_024, 700);
        console.connect();
        LeasedServer.play(console);
    }

    @Test
    void theWorstLeaseIsExplainedFirstAndAPatternLeadsToItsKeys() {
        robot.clickOn("#rail-contention").clickOn("#contention-patterns");

        await().untilAsserted(() ->
                assertThat(robot.textOf("#pattern-reasons")).contains("5 releases arrived after the lease had ended"));
        assertThat(robot.lookup("#pattern-chart").query().getAccessibleText()).contains("Lease 30 s");
        assertThat(robot.textOf("#pattern-advice")).contains("at least 57 s");
        assertThat(robot.textOf("#pattern-name")).isEqualTo("billing:run");
        assertThat(robot.lookup("#patterns-table .scroll-bar").queryAllAs(ScrollBar.class))
                .isNotEmpty()
                .noneMatch(ScrollBar::isVisible);

        robot.clickOn("order:*");
        await().until(() -> robot.textOf("#pattern-name").equals("order:*"));
        assertThat(robot.textOf("#pattern-answer")).startsWith("There are too few releases");
        robot.clickOn("#pattern-keys");

        await().until(() -> isShown(robot, "order:18") && !isShown(robot, "tenant:acme"));
    }

    @Test
    void aPrefixInTheTableOfNamesMakesAPattern() {
        console.open("patterns");
        await().until(() -> isShown(robot, "tenant:acme"));

        console.names.use(new OwnNames(
                new NameTable(List.of(new NameRow("tenant:", "", new Service("tenants", "", "", "")))), true));

        await().until(() -> isShown(robot, "tenant:*"));
    }

    @Test
    void aFailingClientStandsOutAndLeadsToItsTimeline() {
        EventScript script = new EventScript(System.nanoTime());
        console.network.send(new Signal.Events(
                script.busy(9, "cart:1").busy(9, "cart:2").busy(9, "cart:3").take(), 0));
        robot.clickOn("#rail-contention").clickOn("#contention-clients");

        await().untilAsserted(() -> assertThat(ShownTexts.of(console.window)).contains("3, which stands out."));
        assertThat(ShownTexts.of(console.window)).noneMatch(text -> text.startsWith("usual"));
        robot.clickOn("10.0.3.9");
        await().until(() -> robot.textOf("#client-name").equals("10.0.3.9"));
        robot.clickOn("#client-timeline");

        await().untilAsserted(
                        () -> assertThat(robot.textOf("#timeline-subject")).isEqualTo("10.0.3.9"));
    }

    @Test
    void anAlarmAboutTheWholeServerLeadsToThePatterns() {
        robot.interact(() -> console.keeper.change(
                now -> now.withAlarms(AlarmSettings.DEFAULT.withEverywhere(List.of("busy-rate>0/s")))));
        console.open("overview");
        robot.interact(
                () -> robot.lookup("#overview-alarms").queryAs(Hyperlink.class).fire());
        TableView<?> alarms = robot.lookup("#alarms-table").queryTableView();
        // A threshold counts only what happens once the analysis has taken it up.
        await().until(() -> {
            console.network.send(new Signal.Events(
                    new EventScript(System.nanoTime()).busy(9, "cart:1").take(), 0));
            return onFx(() -> !alarms.getItems().isEmpty());
        });

        robot.interact(() -> {
            alarms.requestFocus();
            alarms.getSelectionModel().selectFirst();
        });
        robot.type(KeyCode.ENTER);

        assertThat(robot.lookup("#contention-patterns")
                        .queryAs(ToggleButton.class)
                        .isSelected())
                .isTrue();
    }

    @Test
    void aPatternIsShownWhateverTheTabAndTheFilterWere() {
        robot.clickOn("#rail-contention")
                .clickOn("#contention-clients")
                .clickOn("#contention-filter")
                .write("zz");
        await().until(() -> isShown(robot, "Nothing matches the filter"));

        follow(new Subject.OfPattern(new KeyPattern("cart:*")));

        assertThat(robot.textOf("#pattern-use")).contains("inferred from the traffic");
        assertThat(robot.textOf("#pattern-name")).isEqualTo("cart:*");
    }

    @Test
    void aClientWithoutARowStillLeadsToItsTimeline() {
        follow(new Subject.OfAddress("10.7.7.7"));
        await().until(() -> robot.textOf("#client-risk").startsWith("No hold or wait of this client"));

        robot.clickOn("#client-timeline");

        assertThat(robot.textOf("#timeline-subject")).isEqualTo("10.7.7.7");
    }

    @Test
    void theBadgeLeadsFromAnotherTabToTheWaiterThatWasSkipped() {
        console.open("patterns");
        EventScript script = new EventScript(System.nanoTime());
        script.granted(1, 905, "seat").queued(2, "seat").queued(3, "seat");
        script.released(MatrixRow.R1, 1, 905, 0, "seat").handed(MatrixRow.R1, 3, 906, 905, 0, "seat");
        console.network.send(new Signal.Events(script.take(), 0));
        await().until(() -> isShown(robot, "Waiter skipped"));

        robot.clickOn("#wait-badge");

        await().until(() ->
                onFx(() -> ShownTexts.of(console.window.lookup("#overtakings"))).contains("seat"));
    }

    @Test
    void missedEventsAreMentioned() {
        console.open("patterns");
        console.network.send(new Signal.Events(
                new EventScript(System.nanoTime()).busy(9, "cart:1").take(), 17));

        await().until(() -> robot.textOf("#contention-left-out").equals("17 events missed"));
    }

    @Test
    void aDeclaredMarkerIsExplainedAndGetsNoAdvice() {
        console.open("patterns");
        follow(new Subject.OfPattern(new KeyPattern("order:*")));
        await().until(() -> robot.textOf("#pattern-use").startsWith("The use is not known"));

        console.names.use(new OwnNames(
                new NameTable(List.of(NameRow.declaring("order:*", Expectation.of(KeyUse.MARKER)))), true));

        await().until(() -> isShown(robot, "Marker (declared)"));
        assertThat(robot.textOf("#pattern-answer")).contains("meant to stay");
        assertThat(robot.textOf("#pattern-advice")).isEmpty();
        robot.interact(() -> console.select(Key.of("order:17")));
        await().until(() -> robot.textOf("#details-use").startsWith("Marker, declared in the table of names."));
    }

    @Test
    void theAdviceLeavesTheTableARowInGermanAtTwiceTheSize() throws Exception {
        closeConsole();
        Files.writeString(settings(), "{version: 3, comfort: {percent: 200}}");
        connect();
        switchLanguage(Settings.Language.GERMAN);
        console.open("patterns");

        follow(new Subject.OfPattern(new KeyPattern("billing:run")));
        await().until(() -> !robot.textOf("#pattern-advice").isEmpty());
        Screenshots.take("patterns-small-200", console.window);

        assertThat(onFx(() -> robot.lookup("#pattern-name").queryLabeled().isTextTruncated()))
                .isFalse();
        Bounds rows = boundsOf("#patterns-table .virtual-flow");
        assertThat(rows.getHeight())
                .isGreaterThanOrEqualTo(
                        boundsOf("#patterns-table .table-row-cell").getHeight());
        assertThat(boundsOf("#pattern-name").getCenterY())
                .isBetween(rows.getMaxY(), boundsOf(".contention-view").getMaxY());
    }

    private Bounds boundsOf(String query) {
        return onFx(() -> {
            Node node = console.window.lookup(query);
            return node.localToScene(node.getLayoutBounds());
        });
    }

    private void follow(Subject subject) {
        robot.interact(() -> Links.open(console.window, subject));
    }
}
