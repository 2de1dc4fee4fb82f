package io.ticketing.app.console.views.patterns;

import static io.ticketing.app.console.testing.UiRobot.isShown;
import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LeasedServer;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import java.nio.file.Files;
import java.util.List;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.ScrollBar;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("window")
class PatternsUiTest extends ConsoleTestBase {

    @BeforeEach
    void connect() {
        openConsole(Settings.Theme.LIGHT, 1_024, 700);
        console.connectAndAwaitKeys();
        LeasedServer.play(console);
    }

    @Test
    void theWorstLeaseIsExplainedFirstAndAPatternLeadsToItsKeys() {
        robot.clickOn("#rail-patterns").clickOn("#patterns-leases");

        await().untilAsserted(() -> assertThat(text("#pattern-reasons"))
                .contains("a lease of 30 s", "5 releases arrived after the lease had ended"));
        assertThat(text("#pattern-advice")).contains("at least 57 s");
        assertThat(text("#pattern-name")).isEqualTo("billing:run");
        assertThat(robot.lookup("#leases-table .scroll-bar").queryAllAs(ScrollBar.class))
                .isNotEmpty()
                .noneMatch(ScrollBar::isVisible);

        robot.clickOn(robot.lookup("#leases-table").lookup("order:*").queryLabeled());
        await().until(() -> text("#pattern-name").equals("order:*"));
        assertThat(text("#pattern-answer")).startsWith("There are too few releases");
        robot.clickOn("#pattern-keys");

        await().until(() -> isShown(robot, "order:18") && !isShown(robot, "tenant:acme"));
    }

    @Test
    void aPrefixInTheTableOfNamesMakesAPattern() {
        console.open("patterns");
        await().until(() -> isShown(robot, "tenant:acme"));

        console.names.use(new NameTable(List.of(new NameRow("tenant:", "", new Service("tenants", "", "", "")))));

        await().until(() -> isShown(robot, "tenant:*"));
    }

    @Test
    void aFailingClientStandsOutAndLeadsToItsTimeline() {
        EventScript script = new EventScript(System.nanoTime());
        console.network.send(new Signal.Events(
                script.busy(9, "cart:1").busy(9, "cart:2").busy(9, "cart:3").take(), 0));
        robot.clickOn("#rail-patterns").clickOn("#patterns-by_client");

        await().untilAsserted(() ->
                assertThat(onFx(() -> ShownTexts.of(console.window))).contains("3, which stands out, usual ?"));
        assertThat(onFx(() -> view().exports(() -> new ClockMapping(0, 0))))
                .extracting(Exportable::id)
                .containsExactly("by-client", "by-pattern", "patterns");
        robot.clickOn("10.0.3.9");

        await().untilAsserted(() -> assertThat(onFx(() -> robot.lookup("#timeline-subject")
                        .queryTextInputControl()
                        .getText()))
                .isEqualTo("10.0.3.9"));
    }

    @Test
    void aPatternIsShownWhateverTheTabAndTheFilterWere() {
        robot.clickOn("#rail-patterns")
                .clickOn("#patterns-by_client")
                .clickOn("#patterns-filter")
                .write("zz");
        await().until(() -> isShown(robot, "Nothing matches the filter"));

        robot.interact(() -> view().show(new KeyPattern("cart:*")));

        await().until(() -> text("#pattern-name").equals("cart:*"));
        assertThat(text("#pattern-use")).contains("inferred from the traffic");
    }

    @Test
    void aDeclaredMarkerIsExplainedAndGetsNoAdvice() {
        console.open("patterns");
        robot.interact(() -> view().show(new KeyPattern("order:*")));
        await().until(() -> text("#pattern-use").startsWith("The use is not known"));

        console.names.use(new NameTable(List.of(NameRow.declaring("order:*", Expectation.of(KeyUse.MARKER)))));

        await().until(() -> isShown(robot, "Marker (declared)"));
        assertThat(text("#pattern-answer")).contains("meant to stay");
        assertThat(text("#pattern-advice")).isEmpty();
        robot.interact(() -> console.window.show(Key.of("order:17")));
        await().until(() -> text("#details-use").startsWith("Marker, declared in the table of names."));
    }

    @Test
    void theAdviceLeavesTheTableARowInGermanAtTwiceTheSize() throws Exception {
        closeConsole();
        Files.writeString(settings(), "{version: 3, comfort: {percent: 200}}");
        connect();
        switchLanguage(Settings.Language.GERMAN);
        console.open("patterns");

        robot.interact(() -> view().show(new KeyPattern("billing:run")));
        await().until(() -> !text("#pattern-advice").isEmpty());
        Screenshots.take("patterns-small-200", console.window);

        assertThat(onFx(() -> robot.lookup("#pattern-name").queryLabeled().isTextTruncated()))
                .isFalse();
        Bounds rows = boundsOf("#patterns-table .virtual-flow");
        assertThat(rows.getHeight())
                .isGreaterThanOrEqualTo(
                        boundsOf("#patterns-table .table-row-cell").getHeight());
        assertThat(boundsOf("#pattern-name").getCenterY())
                .isBetween(rows.getMaxY(), boundsOf(".patterns-view").getMaxY());
    }

    private Bounds boundsOf(String query) {
        return onFx(() -> {
            Node node = console.window.lookup(query);
            return node.localToScene(node.getLayoutBounds());
        });
    }

    private PatternsView view() {
        return (PatternsView) console.window.lookup(".patterns-view");
    }

    private String text(String query) {
        return onFx(() -> robot.lookup(query).queryLabeled().getText());
    }
}
