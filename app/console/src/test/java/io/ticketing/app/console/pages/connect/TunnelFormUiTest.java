package io.ticketing.app.console.pages.connect;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.fx.FxBridge;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.connection.tunnel.LoginNotice;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import javafx.scene.Node;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Drives the tunnel's fields, its confirmation and its dialogs in the smallest window. No tunnel is started. */
@Tag("window")
class TunnelFormUiTest extends ConsoleTestBase {
    private static final String COMMAND = "kubectl --context prod-eu -n locks port-forward pod/{name} {local}:{port}";

    private TunnelDialogs dialogs;

    @BeforeEach
    void start() {
        openConsole(Settings.Theme.LIGHT, 1_024, 700);
        dialogs = new TunnelDialogs(() -> console.stage, FxBridge::later);
    }

    private void fill(String field, String text) {
        TextInputControl input = robot.lookup(field).queryTextInputControl();
        robot.interact(() -> input.setText(text));
    }

    private List<Profile> saved() {
        return onFx(() -> console.servers.profilesProperty().get().all());
    }

    private static void assertThatItFits(String picture, Node node) throws IOException {
        Screenshots.save(picture, node);
        assertThat(LayoutFaults.in(node)).isEmpty();
    }

    private void saveBehind(String sshHost) {
        console.open("connect");
        robot.clickOn("#connect-new").clickOn("#connect-tunnel");
        fill("#connect-address", "127.0.0.1:5225");
        ChoiceBox<?> kind = robot.lookup("#connect-tunnel-kind").query();
        robot.interact(() -> kind.getSelectionModel().select(1));
        fill("#connect-ssh-host", sshHost);
        robot.clickOn("#connect-save");
    }

    @Test
    void theInstructionsOfAllLoginsShareOneDialogThatCancelsOnlyThoseThatStillWait() throws IOException {
        LoginNotice finished = dialogs.openNotice().orElseThrow();
        LoginNotice waiting = dialogs.openNotice().orElseThrow();
        String link = "https://login.example/device?state=" + "a1".repeat(150);
        finished.add(List.of("Touch your security key."));
        waiting.add(List.of("Visit " + link + "."));
        assertThat(robot.textOf("#tunnel-question")).contains("Touch", link);
        assertThatItFits("tunnel-notice", robot.lookup("#tunnel-notice").query());

        robot.interact(robot.lookup("#tunnel-copy-link").queryButton()::fire);
        assertThat(onFx(() -> Clipboard.getSystemClipboard().getString())).isEqualTo(link);
        finished.withdraw();
        robot.interact(robot.lookup("#tunnel-cancel-login").queryButton()::fire);

        assertThat(waiting.isCancelled()).isTrue();
        assertThat(finished.isCancelled()).isFalse();
    }

    @Test
    void theSameAddressIsSavedOnceForEachTunnel() throws IOException {
        Profile local =
                Profile.of(Target.at(HostPort.DEFAULT).named("local"), "", ProfileMarks.NONE, TokenStorage.NONE);
        robot.interact(() -> console.servers.save(local, Tokens.NONE));
        saveBehind("ops@db7");
        saveBehind("ops@db8");

        assertThat(saved())
                .allMatch(Profile::mayStartTunnel)
                .extracting(Profile::name)
                .containsExactly("127.0.0.1:5225 via ssh:ops@db8", "127.0.0.1:5225 via ssh:ops@db7", "local");
        assertThatItFits("tunnel-ssh", console.window);

        fill("#connect-fingerprint", "AB".repeat(32));
        robot.clickOn("#connect-button");
        await().until(() -> !console.network.targets.isEmpty()
                && onFx(() -> console.window.lookup("#tunnel-mark").isVisible()));
        assertThat(console.network.targets.getFirst().tunnel()).isEqualTo(Tunnel.parse("ssh:ops@db8"));
        assertThat(console.network.targets.getFirst().identity().map(Object::toString))
                .contains("ab".repeat(32));
        assertThatItFits("tunnel-connected", console.window);
    }

    @Test
    void anInvalidTunnelOrFingerprintCannotBeSaved() throws IOException {
        switchLanguage(Language.GERMAN);
        saveBehind("-p 22 db7");
        assertThat(saved()).isEmpty();
        assertThat(robot.textOf("#connect-tunnel-problem")).isNotEmpty();
        assertThatItFits("tunnel-invalid", console.window);

        fill("#connect-ssh-host", "db7");
        fill("#connect-fingerprint", "abc");
        robot.clickOn("#connect-save");
        assertThat(saved()).isEmpty();
    }

    @Test
    void aForeignCommandIsShownInFullAndNeitherEnterNorAnEditAllowsIt() throws IOException {
        Target target = Target.at(HostPort.DEFAULT).named("theirs").with(new Tunnel.Command(COMMAND));
        Profile imported =
                Profile.of(target, "", ProfileMarks.NONE, TokenStorage.NONE).withTunnelConfirmed(false);
        robot.interact(() -> console.servers.save(imported, Tokens.NONE));
        console.open("start");
        robot.clickOn("theirs");
        fill("#connect-address", "db7:5225");
        robot.clickOn("#connect-button");
        assertThat(robot.textOf("#connect-tunnel-effect")).endsWith(COMMAND);
        assertThatItFits("tunnel-confirm", console.window);

        robot.type(KeyCode.ENTER);
        assertThat(saved()).extracting(Profile::mayStartTunnel).containsExactly(false);
        assertThat(console.network.targets).isEmpty();

        robot.clickOn("#connect-button").clickOn("#connect-allow-tunnel");
        await().until(() -> !console.network.targets.isEmpty());
        assertThat(saved()).extracting(Profile::mayStartTunnel).containsExactly(true);
    }

    @Test
    void theTunnelOfALinkAppearsInTheFormBeforeAnythingIsStarted() {
        Target linked = Target.at(HostPort.DEFAULT).with(Tunnel.parse("ssh:ada@db7"));
        robot.interact(() -> console.servers.openUntrusted(linked));

        assertThat(robot.textOf("#connect-tunnel-effect")).contains("ada@db7");
        assertThat(robot.textOf("#connect-ssh-host")).isEqualTo("ada@db7");
        assertThat(console.network.targets).isEmpty();
        assertThat(saved()).isEmpty();
    }

    private Optional<Node> dialog() {
        return onFx(() -> robot.lookup("#tunnel-dialog").tryQuery());
    }

    private <T> FutureTask<T> ask(Callable<T> question) {
        FutureTask<T> answer = new FutureTask<>(question);
        Thread.ofVirtual().start(answer);
        await().until(() -> dialog().isPresent());
        return answer;
    }

    @Test
    void aPassphraseIsAskedInADialog() throws Exception {
        var answer = ask(() -> dialogs.secret("Enter passphrase for key '/home/ada/.ssh/id_ed25519':"));
        fill("#tunnel-secret", "open sesame");
        assertThatItFits("tunnel-passphrase", dialog().orElseThrow());
        robot.clickOn("#tunnel-accept");

        assertThat(answer.get()).contains("open sesame");
        await().until(() -> dialog().isEmpty());
    }

    @Test
    void aQuestionCanBeDeclinedAndClosesWhenItsTunnelEnds() throws Exception {
        var declined = ask(() -> dialogs.confirm("The authenticity of host 'db7' can't be established.\nContinue?"));
        robot.clickOn("#tunnel-decline");
        assertThat(declined.get()).isFalse();
        await().until(() -> dialog().isEmpty());

        ask(() -> dialogs.confirm("Continue?")).cancel(true);
        await().until(() -> dialog().isEmpty());
    }
}
