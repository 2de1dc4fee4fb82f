package io.ticketing.app.console.pages.connect;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.settings.ConnectForm;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.ServerConfig;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Drives the Connect view, the start page and the settings dialog in the smallest window, in German. */
@Tag("window")
class ConnectUiTest extends ConsoleTestBase {

    @BeforeEach
    void start() {
        openConsole(Settings.Theme.LIGHT, 1_024, 700);
        switchLanguage(Language.GERMAN);
    }

    private void saveServers() {
        save(
                "orders",
                "db7.eu-west-1.internal.example:5225, db8.eu-west-1.internal.example:5225",
                new ProfileMarks(ProfileMarks.Colour.ORANGE, true, true));
        save("", "[2001:db8:85a3:1234:5678:8a2e:370:7334]:5225", ProfileMarks.NONE);
        save("staging", "stage.example:5225", new ProfileMarks(ProfileMarks.Colour.BLUE, false, false));
    }

    private void save(String name, String address, ProfileMarks marks) {
        Target target = new ConnectForm(address, "", name).target().orElseThrow();
        robot.interact(() -> console.servers.save(Profile.of(target, "", marks, TokenStorage.NONE), Tokens.NONE));
    }

    private void fill(String field, Object text) {
        TextInputControl input = robot.lookup(field).queryTextInputControl();
        robot.interact(() -> input.setText(text.toString()));
    }

    private List<String> openSections() {
        return onFx(() -> Stream.of("security", "advanced")
                .filter(id -> ((ToggleButton) console.window.lookup("#connect-" + id)).isSelected())
                .toList());
    }

    private List<String> report() {
        return onFx(() -> ShownTexts.of(console.window.lookup("#connect-test-report")));
    }

    private static void assertThatItFits(String picture, Node node) throws IOException {
        Screenshots.save(picture, node);
        assertThat(LayoutFaults.in(node)).isEmpty();
    }

    private void edit(String name) {
        robot.clickOn("#connect-list");
        Node menu = await().until(
                        () -> onFx(() -> console.window.lookupAll("#start-more").stream()
                                .filter(button -> button.getAccessibleText().startsWith(name + " "))
                                .findFirst()),
                        Optional::isPresent)
                .orElseThrow();
        robot.clickOn(menu).clickOn("#start-edit");
    }

    @Test
    void sectionsOpenForValuesAndErrorsAndCloseForANewServer() throws IOException {
        saveServers();
        console.open("connect");
        assertThat(openSections()).isEmpty();

        edit("staging");
        assertThat(openSections()).containsExactly("advanced");
        edit("orders");
        assertThat(openSections()).containsExactly("security", "advanced");
        assertThatItFits("connect-saved", console.window);

        robot.clickOn("#connect-new");
        assertThat(openSections()).isEmpty();
        assertThatItFits("connect-new", console.window);

        // This port has no observer port 100 above it.
        robot.write("db9:65500");
        assertThat(openSections()).containsExactly("advanced");

        fill("#connect-address", "db9:5225");
        robot.type(KeyCode.ENTER);
        await().until(() -> !console.network.targets.isEmpty());
        assertThat(console.network.targets.getFirst().safeguards()).isEqualTo(Safeguards.NONE);
        assertThat(onFx(() -> console.servers.profilesProperty().get().all())).hasSize(4);
    }

    @Test
    void aTestShowsItsStepsAndNamesTheFieldThatCorrectsAFailure() throws IOException {
        HostPort free = new HostPort("127.0.0.1", 0);
        String token = "a token of more than sixteen bytes";
        try (TicketingServer server = Servers.start(new ServerConfig(
                List.of(new Listener(WireVersion.V0_4, free)),
                Optional.of(free),
                LockLimits.DEFAULT,
                ClientToken.of(token)))) {
            console.open("connect");
            fill("#connect-address", server.addresses().getFirst().address());
            fill("#connect-observer", server.observerAddress().orElseThrow());

            robot.clickOn("#connect-test");
            await().until(() -> report().contains("Der Test ist fehlgeschlagen"));
            assertThat(report()).contains("TCP-Verbindung", "Geben Sie das Client-Token unter „Sicherheit“ ein.");
            assertThat(openSections()).contains("security");
            assertThatItFits("connect-test-failed", console.window);

            fill("#connect-client-token", token);
            assertThat(report()).anyMatch(text -> text.contains("seit diesem Test geändert"));
            robot.clickOn("#connect-test");
            await().until(() -> report().contains("Der Test hat keine Probleme gefunden"));
            assertThatItFits("connect-test-passed", console.window);
            assertThat(console.network.targets).isEmpty();
        }
    }

    @Test
    void theStartPageConnectsWithEnterOrOneClickAndKeepsTheIntroduction() throws IOException {
        saveServers();
        assertThatItFits("start-servers", console.window);
        assertThat(UiRobot.isShown(robot, "Gespeicherte Server")).isTrue();
        robot.type(KeyCode.DOWN, KeyCode.ENTER);
        await().until(() -> robot.lookup("#start-servers").tryQuery().isEmpty());

        console.open("start");
        robot.clickOn("#start-page-introduction");
        assertThat(robot.lookup("#start-demo").tryQuery()).isPresent();
        robot.clickOn("#start-page-servers").clickOn("staging");

        await().untilAsserted(() ->
                assertThat(console.network.targets).extracting(Target::name).containsExactly("orders", "staging"));
    }

    @Test
    void theSettingsDialogFits() throws IOException {
        robot.clickOn("#rail-preferences");

        assertThatItFits("preferences-fits", robot.lookup(".dialog-pane").query());
    }
}
