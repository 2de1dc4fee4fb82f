package io.ticketing.app.console.views.actions;

import static io.ticketing.app.console.testing.UiRobot.isShown;
import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleFixture;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the operator's manual actions, and that an accidental key press releases nothing. */
@Tag("window")
class OperatorActionsTest extends ConsoleTestBase {

    private static final ReleaseRequest FORCED = new ReleaseRequest(KeySet.of(Key.of("order:1")), 12);

    @BeforeEach
    void start() {
        openConsole(Settings.Theme.LIGHT, 1_240, 760);
    }

    @Test
    void aLockOfOursIsReleasedByItsShortcutAndCarriesItsToken() throws Exception {
        console.network.acquireOutcome = new AcquireOutcome.Granted(12);
        connect();
        robot.clickOn("#rail-actions")
                .clickOn("#actions-acquire")
                .write("order:1")
                .confirm();
        await().until(() -> isShown(robot, "granted with token 12"));
        robot.clickOn("#rail-keys");
        select();
        robot.awaitText("#own-requests", "order:1: Held");

        robot.push(KeyCode.CONTROL, KeyCode.SHIFT, KeyCode.L);

        await().untilAsserted(() -> assertThat(console.network.releases).containsExactly(FORCED));
    }

    @Test
    void aForeignLockIsNotReleasedByThatShortcut() throws Exception {
        connect();
        select();
        robot.push(KeyCode.CONTROL, KeyCode.SHIFT, KeyCode.L);

        assertThat(robot.isVisible("#own-requests")).isFalse();
        assertThat(console.network.releases).isEmpty();
    }

    @Test
    void controlNPutsTheSelectedKeyIntoTheAcquireForm() throws Exception {
        connect();
        select();
        robot.push(KeyCode.CONTROL, KeyCode.N);

        await().until(() -> robot.lookup("#acquire-key").tryQuery().isPresent());
        assertThat(robot.textOf("#acquire-key")).isEqualTo("order:1");
    }

    @Test
    void lettersTypedIntoTheFilterActOnNothing() throws Exception {
        connect();
        select();
        robot.clickOn("#key-filter").write("far");

        assertThat(robot.lookup("#force-release").tryQuery()).isEmpty();
        assertThat(robot.lookup("#acquire-key").tryQuery()).isEmpty();
        assertThat(console.network.releases).isEmpty();
    }

    @Test
    void theRedButtonReleasesFromTheKeyboardWithControlEnter() throws Exception {
        connect();
        openForceRelease();
        robot.interact(() -> robot.lookup("#force-release").query().requestFocus());
        robot.confirm();

        await().untilAsserted(() -> assertThat(console.network.releases).containsExactly(FORCED));
    }

    @Test
    void aForceReleaseIsListedOnceWithItsHolderAndReason() throws Exception {
        connect();
        openForceRelease();
        robot.clickOn("#force-reason").write("holder hangs").clickOn("#force-release");
        await().until(() -> !console.network.releases.isEmpty());
        robot.clickOn("#rail-actions");

        String holder = held("order:1", 12, 0).holder().address();
        await().until(() -> isShown(robot, "holder hangs") && isShown(robot, holder) && isShown(robot, "released"));
        assertThat(rows()).isEqualTo(1);

        robot.clickOn("#actions-filter").write("nothing");
        await().until(() -> isShown(robot, "No matching request"));
    }

    private int rows() {
        return onFx(
                () -> robot.lookup("#actions-table").queryTableView().getItems().size());
    }

    private void acquireInActions(String key) {
        robot.clickOn("#rail-actions").clickOn("#actions-acquire").write(key).confirm();
    }

    @Test
    void aLockIsReleasedFromItsDetailsButNotByTyping() throws Exception {
        console.network.acquireOutcome = new AcquireOutcome.Granted(12);
        connect();
        acquireInActions("order:1");
        await().until(() -> isShown(robot, "granted with token 12"));
        robot.interact(() -> robot.lookup("#request-release").query().requestFocus());
        robot.type(KeyCode.SPACE, KeyCode.ENTER);
        assertThat(console.network.releases).isEmpty();

        robot.clickOn("#request-release");
        await().untilAsserted(() -> assertThat(console.network.releases).containsExactly(FORCED));
        await().until(() -> rows() == 2);
    }

    @Test
    void aWaitIsCancelledFromItsDetails() throws Exception {
        console.network.answersAcquires = false;
        connect();
        acquireInActions("order:1");
        assertThat(isShown(robot, "waiting for the reply")).isTrue();

        robot.clickOn("#request-cancel");
        await().until(() -> console.network.unanswered.getFirst().isDone());
        await().until(() -> !robot.isVisible("#request-cancel"));
        assertThat(rows()).isEqualTo(1);
    }

    @Test
    void theDetailsPassTheFocusNeitherToReleaseNorToAnotherRequest() throws Exception {
        console.network.answersAcquires = false;
        connect();
        acquireInActions("order:1");
        Node release = robot.lookup("#request-release").query();
        robot.interact(() -> robot.lookup("#request-cancel").query().requestFocus());

        console.network.unanswered.getFirst().complete(new AcquireOutcome.Granted(12));
        await().until(() -> robot.isVisible("#request-release"));
        assertThat(onFx(console.scene::getFocusOwner)).isNotSameAs(release);

        console.network.answersAcquires = true;
        console.network.acquireOutcome = new AcquireOutcome.Granted(13);
        robot.interact(release::requestFocus);
        robot.push(KeyCode.CONTROL, KeyCode.N).write("order:2").confirm();
        await().until(() -> isShown(robot, "granted with token 13"));
        assertThat(onFx(console.scene::getFocusOwner)).isNotSameAs(release);
    }

    @Test
    void aKeyInTheTableOpensItsDetails() throws Exception {
        console.network.acquireOutcome = new AcquireOutcome.Granted(12);
        connect();
        acquireInActions("order:1");
        await().until(() -> isShown(robot, "granted with token 12"));

        robot.interact(() -> robot.lookup("#actions-table").query().requestFocus());
        robot.type(KeyCode.ENTER);
        await().until(() -> Key.of("order:1")
                .equals(onFx(() -> console.window.keys().selectedKeyProperty().get())));
        assertThat(robot.lookup("#actions-table").tryQuery()).isEmpty();
    }

    @Test
    void aTypedReleaseDoesNotOutliveItsServer() throws Exception {
        connect();
        robot.clickOn("#rail-actions").clickOn("#actions-release").write("order:1");

        robot.interact(() -> console.servers.connect(Target.at(new HostPort("db9", 5225)), Tokens.NONE));
        await().until(() -> robot.lookup("#release-dialog").tryQuery().isEmpty());
    }

    @Test
    void aKeyThatVanishesWhileTheDialogIsOpenCannotBeReleased() throws Exception {
        connect();
        openForceRelease();
        console.network.drop("order:1");

        await().until(() -> robot.isDisabled("#force-release"));
        robot.clickOn("#force-release").confirm();
        assertThat(console.network.releases).isEmpty();
    }

    @Test
    void productionAsksForTheNameOfTheKey() throws Exception {
        connect(new Safeguards(true, false));
        assertThat(robot.isVisible("#safeguards-production")).isTrue();
        openForceRelease();
        assertThat(robot.isDisabled("#force-release")).isTrue();
        robot.clickOn("#force-typed-key").write("order:");
        assertThat(robot.isDisabled("#force-release")).isTrue();
        robot.write("1").clickOn("#force-release");

        await().untilAsserted(() -> assertThat(console.network.releases).containsExactly(FORCED));
    }

    @Test
    void anOpenDialogFollowsTheMarksThatAreSavedForItsServer() throws Exception {
        connect();
        openForceRelease();

        saveMarks(false, true);
        await().until(() -> robot.isDisabled("#force-release") && robot.isVisible("#safeguards-readonly"));
        assertThat(isShown(robot, "prod-eu is read-only now.")).isTrue();

        saveMarks(true, false);
        await().until(() -> robot.lookup("#force-typed-key").tryQuery().isPresent());
        assertThat(robot.isDisabled("#force-release")).isTrue();
        robot.clickOn("#force-typed-key").write("order:1").clickOn("#force-release");

        await().untilAsserted(() -> assertThat(console.network.releases).containsExactly(FORCED));
        assertThat(console.network.targets).as("one connection").hasSize(1);
    }

    private void saveMarks(boolean production, boolean readOnly) {
        ProfileMarks marks = new ProfileMarks(ProfileMarks.Colour.NONE, production, readOnly);
        console.keeper.change(
                now -> now.with(now.profiles().with(Profile.of(ConsoleFixture.TARGET, "", marks, TokenStorage.NONE))));
    }

    @Test
    void pressingFInAReadOnlyProfileOpensNothing() throws Exception {
        connect(new Safeguards(false, true));
        select();
        robot.type(KeyCode.F);

        assertThat(robot.lookup("#force-release").tryQuery()).isEmpty();
        assertThat(robot.isVisible("#safeguards-readonly")).isTrue();
    }

    @Test
    void aSecondFWhileTheDialogIsOpenOpensNoSecondOne() throws Exception {
        connect();
        openForceRelease();
        robot.type(KeyCode.F).type(KeyCode.F);

        assertThat(robot.lookup("#force-release-dialog").queryAll()).hasSize(1);
    }

    @Test
    void theBytesAreShownFieldByField() throws Exception {
        console.network.acquireOutcome = new AcquireOutcome.Granted(99);
        connect();
        robot.clickOn("#rail-actions").clickOn("#actions-acquire").write("k").clickOn("#acquire-button");

        await().until(() -> isShown(robot, "granted with token 99"));

        robot.clickOn("#request-show-bytes");
        await().until(() -> isShown(robot, "00 0a") && isShown(robot, "wait 10") && isShown(robot, "token 99"));
    }

    @Test
    void theStoryIsCopiedWithItsTitleAndItsTimes() throws Exception {
        console.network.acquireOutcome = new AcquireOutcome.Granted(99);
        connect();
        robot.clickOn("#rail-actions").clickOn("#actions-acquire").write("k").clickOn("#acquire-button");
        await().until(() -> isShown(robot, "granted with token 99"));

        robot.clickOn("#request-copy");

        List<String> lines =
                onFx(() -> Clipboard.getSystemClipboard().getString()).lines().toList();
        assertThat(lines.getFirst()).startsWith("Request \"acquire\" for k at ").endsWith(": granted with token 99");
        assertThat(lines.get(1)).contains("The request was sent to");
        assertThat(lines.subList(1, lines.size())).allMatch(line -> line.matches("[0-9:.]{12}  .+"));
    }

    @Test
    void anInvalidFieldShowsTheReasonAndDisablesTheButton() throws Exception {
        connect();
        robot.clickOn("#rail-actions").clickOn("#actions-release").write("k");
        robot.clickOn("#release-token").write("0");

        await().until(() -> isShown(robot, "Enter the token as a whole number above 0."));
        assertThat(robot.isDisabled("#release-button")).isTrue();
        robot.push(KeyCode.CONTROL, KeyCode.ENTER);
        assertThat(console.network.releases).isEmpty();
    }

    @Test
    void aServerWithoutObserverPortIsNotShownAsHoldingNothing() throws Exception {
        console.connect();
        console.network.send(new Signal.Lost(
                ConsoleFixture.TARGET.observer(), Problem.verbatim("Nothing listens there."), System.nanoTime()));

        await().until(() -> isShown(robot, "Cannot read this server's keys"));
        assertThat(isShown(robot, "No key is held")).isFalse();
    }

    private void connect() throws Exception {
        connect(Safeguards.NONE);
    }

    private void connect(Safeguards safeguards) throws Exception {
        console.connect(safeguards);
        console.network.snapshot(held("order:1", 12, System.nanoTime() + 600 * SECOND));
    }

    private void select() {
        robot.clickOn("order:1");
        await().until(() -> Key.of("order:1")
                .equals(onFx(() -> console.window.keys().selectedKeyProperty().get())));
    }

    private void openForceRelease() {
        select();
        robot.type(KeyCode.F);
        await().until(() -> robot.lookup("#force-release").tryQuery().isPresent());
    }
}
