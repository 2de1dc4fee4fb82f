package io.ticketing.app.console.shell;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.drills.demo.DemoSandbox;
import io.ticketing.app.drills.demo.DemoService;
import io.ticketing.app.drills.demo.Story;
import io.ticketing.app.operations.action.Sandbox;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.names.OwnNames;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the console on the demo's server, which has an hour of simulated history. */
@Tag("long")
class DemoUiTest extends ConsoleTestBase {
    private final Sandbox sandbox = new DemoSandbox(Story.EVERYDAY, 0, _ -> {});

    @AfterEach
    void stop() throws Exception {
        try (sandbox) {
            closeConsole();
        }
    }

    private void open(Settings.Theme theme, int width, int height) {
        openConsole(theme, width, height);
        console.connect(((Sandbox.Start.Running) sandbox.start(true)).target());
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(textsOf("#findings-ended")).contains("Hanging holder", "Hot key"));
        console.names.use(new OwnNames(DemoService.names(), true));
    }

    private List<String> textsOf(String query) {
        Node node = robot.lookup(query).query();
        return ShownTexts.of(node);
    }

    @Test
    void anEndedFindingOfTheSimulatedHourLeadsBackToItsMoment() throws Exception {
        open(Settings.Theme.LIGHT, 1_280, 800);
        console.open("patterns");
        await().untilAsserted(() -> assertThat(textsOf("#patterns-table")).contains("cart:*"));
        Screenshots.take("demo-patterns", console.window);
        robot.clickOn("#contention-filter").write("user");
        await().untilAsserted(() -> assertThat(textsOf("#patterns-table")).contains("user:*:profile"));
        console.open("overview");

        robot.interact(() -> ((Hyperlink) console.window.lookup("#findings-ended #finding-open")).fire());
        robot.interact(() -> ((Button) console.window.lookup("#findings-ended #finding-step")).fire());

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(textsOf(".past #findings-standing"))
                        .anyMatch(text -> text.contains("still holds ledger:main")));
        ConsoleWindow past = robot.lookup(".past").query();
        Screenshots.take("demo-past-overview", past);
        Key ledger = Key.of("ledger:main");
        await().until(() -> onFx(() -> past.keys().row(ledger).isPresent()));
        robot.interact(() -> past.keys().selectedKeyProperty().set(ledger));
        for (String view : List.of("keys", "blockers", "timeline")) {
            robot.interact(() -> past.open(view));
            Screenshots.take("demo-past-" + view, past);
        }
    }

    @Test
    void findingsAlarmsThresholdsAndTheWallFitTheSmallestWindowInGerman() throws Exception {
        open(Settings.Theme.DARK, 1_024, 700);
        switchLanguage(Settings.Language.GERMAN);
        await().untilAsserted(() -> assertThat(textsOf("#findings-ended")).contains("Hängender Inhaber"));
        assertFits("demo-overview-german", ".overview");

        robot.interact(
                () -> robot.lookup("#overview-alarms").queryAs(Hyperlink.class).fire());
        assertFits("demo-alarms-german", ".overview");

        robot.clickOn("#rail-preferences").clickOn("#preferences-page-thresholds");
        assertFits("demo-thresholds-german", "#preferences");
        robot.clickOn("#preferences-close").clickOn("#overview-wall");
        await().untilAsserted(() -> assertThat(textsOf("#wall")).contains("Überlasteter Schlüssel"));
        assertFits("demo-wall-german", "#wall");
    }

    private void assertFits(String picture, String query) throws Exception {
        Node node = robot.lookup(query).query();
        Screenshots.take(picture, node);
        assertThat(LayoutFaults.in(node)).as(picture).isEmpty();
    }
}
