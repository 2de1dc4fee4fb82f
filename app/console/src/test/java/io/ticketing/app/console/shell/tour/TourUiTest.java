package io.ticketing.app.console.shell.tour;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.protocol.Key;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a new user's first minutes: what an empty console offers, and the guided tour by keyboard. */
@Tag("window")
class TourUiTest extends ConsoleTestBase {
    private static final int STEPS = 13;

    @BeforeEach
    void start() {
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
    }

    @Test
    void anEmptyConsoleOffersDemoConnectionAndTourBelowALabelledPicture() {
        assertThat(ShownTexts.of(console.window))
                .containsSubsequence(
                        "Queue", "Key", "Holder", "Lease", "Fencing token", "See a demo", "Connect", "Take the tour");
        robot.clickOn("#start-demo");
        await().until(() -> !console.network.subscriptions.isEmpty()
                && robot.lookup("#start-demo").tryQuery().isEmpty());
    }

    @Test
    void everyViewExplainsItsOwnTerms() {
        Set<List<String>> explained = new HashSet<>();
        for (String view : console.viewIds()) {
            explained.add(onFx(() -> {
                console.window.open(view);
                robot.lookup("#help").queryButton().fire();
                Node words = robot.lookup("#help-words").query();
                words.getScene().getWindow().hide();
                return ShownTexts.of(words);
            }));
        }
        assertThat(explained).hasSize(12).anySatisfy(words -> assertThat(words).contains("Lease", "Holder gone"));
    }

    @Test
    void aLocalClusterIsOneClickAway() {
        console.network.welcomes = node -> ClusterObservations.welcome(ClusterObservations.slotOf(node));
        robot.clickOn("#server-menu").clickOn("#server-cluster");
        await().until(() -> console.network.subscriptions.size() >= 1);
        await().until(() -> onFx(() -> view("overview").isSelected()));
    }

    @Test
    @Tag("pictures")
    void theTourVisitsTheRealViewsAndEndsAtTheConnection() throws Exception {
        robot.clickOn("#start-tour");
        assertThat(title()).startsWith("Tour, 1 of 13");
        robot.type(KeyCode.SPACE);
        await().until(() -> !console.network.subscriptions.isEmpty());
        long now = System.nanoTime();
        console.network.snapshot(
                held("a", 11, now + 60 * SECOND, List.of(Observed.waiter(7, now))),
                held("order:1", 12, now + 60 * SECOND, List.of(Observed.waiter(8, now), Observed.waiter(9, now))));
        await().until(() -> onFx(() -> console.window.keys().busiest().isPresent()));
        for (int step = 3; step <= STEPS; step++) {
            robot.type(KeyCode.SPACE);
            assertThat(title()).startsWith("Tour, " + step + " of 13");
            await().until(() -> robot.isVisible(".tour-frame"));
            Screenshots.take("tour-" + step, console.window);
        }
        assertThat(onFx(() -> console.window.keys().selectedKeyProperty().get()))
                .isEqualTo(Key.of("order:1"));
        assertThat(robot.lookup("#connect-button").tryQuery()).isPresent();

        robot.type(KeyCode.SPACE);
        await().until(() -> !robot.isVisible("#tour"));
        await().until(() -> !robot.isVisible(".tour-frame"));
    }

    @Test
    void theTourCanGoBackBeLeftAndBeReopenedFromThePalette() throws Exception {
        robot.clickOn("#start-tour").clickOn("#tour-next").clickOn("#tour-back");
        assertThat(title()).startsWith("Tour, 1 of 13");
        robot.type(KeyCode.ESCAPE);
        await().until(() -> !robot.isVisible("#tour"));

        robot.push(KeyCode.CONTROL, KeyCode.K);
        await().until(() -> robot.lookup("#palette-typed").tryQuery().isPresent());
        robot.write("guided").type(KeyCode.ENTER);
        await().until(() -> robot.isVisible("#tour"));
    }

    @Test
    void theTourSwitchesToGermanWhileItRuns() throws Exception {
        robot.clickOn("#start-tour");
        robot.interact(() -> console.window.switchLanguage(Language.GERMAN));
        assertThat(title()).isEqualTo("Rundgang, 1 von 13: Die Konsole in drei Minuten");
    }

    private String title() throws Exception {
        return robot.textOf("#tour-title");
    }

    private ToggleButton view(String id) {
        return robot.lookup("#rail-" + id).queryAs(ToggleButton.class);
    }
}
