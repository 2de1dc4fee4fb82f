package io.ticketing.app.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileLink;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.util.List;
import javafx.scene.control.ToggleButton;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The connection that a command asks for begins before the window exists, which must still show all that comes of it. */
@Tag("window")
class StartupUiTest extends ConsoleTestBase {
    private void open(Startup asked) {
        openConsole(Settings.Theme.LIGHT, 1_024, 700, asked);
    }

    private void openLink(String text) {
        open(new Startup.Link(((ProfileLink.Parsed.Link) ProfileLink.parse(text)).link()));
    }

    @Test
    void aLinkLeadsToItsPlace() {
        openLink("ticketing://db7:5225/view=events");

        await().until(() -> !console.network.targets.isEmpty());
        await().until(() ->
                robot.lookup("#rail-events").queryAs(ToggleButton.class).isSelected());
    }

    @Test
    void theTunnelOfALinkAwaitsItsConfirmation() {
        openLink("ticketing://db7:5225/via=ssh:ada@bastion");

        assertThat(robot.textOf("#connect-tunnel-effect")).contains("ada@bastion");
        assertThat(robot.textOf("#connect-ssh-host")).isEqualTo("ada@bastion");
        assertThat(console.network.targets).isEmpty();
    }

    @Test
    void aSavedServerWithoutItsTokensAsksForThem() throws IOException {
        Target server = Target.at(new HostPort("db7", 5225)).named("prod");
        Profile saved = Profile.of(server, "", ProfileMarks.NONE, TokenStorage.ASKED);
        new SettingsFile(settings()).save(Settings.DEFAULT.with(new Profiles(List.of(saved))));

        open(new Startup.SavedServer("prod"));

        assertThat(robot.textOf("#connect-address")).isEqualTo("db7:5225");
        await().until(() -> robot.lookup("#connect-client-token").query().equals(console.scene.getFocusOwner()));
    }

    @Test
    void aServerThatIsNotSavedIsReported() {
        open(new Startup.SavedServer("prod"));

        await().until(() ->
                robot.lookup("No server is saved as prod.").tryQuery().isPresent());
    }
}
