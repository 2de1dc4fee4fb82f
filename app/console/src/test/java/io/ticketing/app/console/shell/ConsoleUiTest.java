package io.ticketing.app.console.shell;

import static io.ticketing.app.console.testing.UiRobot.isShown;
import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static io.ticketing.app.operations.testing.Observed.waiter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.FakeNetwork;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.tls.ClientTls;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("window")
class ConsoleUiTest extends ConsoleTestBase {

    private FakeNetwork network;

    @BeforeEach
    void start() {
        openConsole(Settings.Theme.LIGHT, 1_240, 760);
        network = console.network;
    }

    @Test
    void theFilterShowsOnlyMatchingKeys() {
        showKeys();
        robot.clickOn("#key-filter").write("stock");

        await().untilAsserted(() -> assertThat(shownKeys()).containsExactly("stock:A"));
    }

    @Test
    void aTruncatedKeyIsShownInFullInItsTooltipEvenBesideAnotherHint() throws Exception {
        String alone = "eu-west/payments/settlement/".repeat(4) + "customer-1001";
        String ofSet = alone.replace("1001", "1002");
        showKeys();
        long end = System.nanoTime() + 600 * SECOND;
        network.snapshot(held(alone, 1, end), Observed.inSet(held(ofSet, 2, end), ofSet, "other"));
        await().untilAsserted(() -> assertThat(shownKeys()).contains(alone, ofSet));

        assertThat(tooltipWith(alone).getText()).isEmpty();
        assertThat(tooltipWith(ofSet).getText()).contains("2 keys");
    }

    private Tooltip tooltipWith(String key) throws Exception {
        await().until(() -> isShown(robot, key));
        Labeled whole = await().until(() -> wholeTextAfterPointingAt(key), Optional::isPresent)
                .orElseThrow();
        assertThat(onFx(whole::isTextTruncated)).isFalse();
        return (Tooltip) onFx(() -> whole.getScene().getWindow());
    }

    /** Points at the key again only if its row has moved away, because each move restarts the tooltip's delay. */
    private Optional<Labeled> wholeTextAfterPointingAt(String key) {
        Labeled cell = onFx(() -> robot.lookup(".key-cell").lookup(key).query());
        if (onFx(() -> cell.isTextTruncated() && !cell.isHover())) {
            robot.moveTo(cell);
        }
        return onFx(() -> robot.lookup("#whole-text").lookup(key).tryQuery());
    }

    @Test
    void anInsecureConnectionIsMarkedForAsLongAsItLives() throws Exception {
        chooseTls(3);
        robot.clickOn("#connect-button");

        await().until(() -> !network.targets.isEmpty());
        assertThat(network.targets.getLast().tls()).isEqualTo(new ClientTls.Insecure());
        await().until(() -> robot.isVisible("#insecure-mark"));
        assertThat(robot.textOf("#insecure-mark")).contains("not verified");

        chooseTls(1);
        robot.clickOn("#connect-button");
        await().until(() -> !robot.isVisible("#insecure-mark"));
        await().untilAsserted(() -> assertThat(network.targets.getLast().tls()).isEqualTo(new ClientTls.SystemRoots()));
    }

    @Test
    void aCaFileIsAskedForBeforeItIsTrusted() throws Exception {
        chooseTls(2);
        assertThat(robot.isDisabled("#connect-button")).isTrue();
        robot.clickOn("#connect-ca-file").write("/etc/ca.pem").clickOn("#connect-button");

        await().until(() -> !network.targets.isEmpty());
        assertThat(network.targets.getLast().tls()).isEqualTo(new ClientTls.CaFile(Path.of("/etc/ca.pem")));
    }

    private void chooseTls(int index) throws Exception {
        robot.clickOn("#server-menu").clickOn("#server-connect");
        robot.interact(() -> {
            robot.lookup("#connect-security").<ToggleButton>query().setSelected(true);
            robot.lookup("#connect-tls")
                    .<ChoiceBox<?>>query()
                    .getSelectionModel()
                    .select(index);
        });
    }

    @Test
    void aSelectedKeyShowsItsHolderAndSubscribesToItsQueue() {
        showKeys();
        select("order:1");

        await().until(() -> isShown(robot, "10.0.5.2:5000"));
        await().untilAsserted(() -> assertThat(network.subscriptions)
                .anySatisfy(wanted -> assertThat(wanted.queuesOf()).isEqualTo(Set.of(Key.of("order:1")))));
    }

    @Test
    void anAcquireIsSentAndItsOutcomeIsShown() {
        network.acquireOutcome = new AcquireOutcome.Granted(99);
        showKeys();
        robot.clickOn("#rail-actions")
                .clickOn("#actions-acquire")
                .write("mine:1")
                .clickOn("#acquire-button");

        await().until(() -> isShown(robot, "granted with token 99"));
        robot.clickOn("#request-show-bytes");
        await().until(() -> robot.lookup(".request-bytes .label").tryQuery().isPresent());
        assertThat(network.acquires).singleElement().satisfies(request -> {
            assertThat(request.keys()).isEqualTo(KeySet.of(Key.of("mine:1")));
            assertThat(request.owner()).isEqualTo(4_711);
        });
    }

    @Test
    void aKeyWithASpaceIsFlaggedWhileItIsTyped() {
        showKeys();
        robot.clickOn("#rail-actions").clickOn("#actions-acquire").write("a b");

        assertThat(isShown(robot, "A key cannot contain a space.")).isTrue();
        assertThat(robot.isDisabled("#acquire-button")).isTrue();
    }

    @Test
    void aForceReleaseCarriesTheTokenThatWasSeen() {
        showKeys();
        openForceRelease("order:1");
        robot.clickOn("#force-release");

        await().untilAsserted(() ->
                assertThat(network.releases).containsExactly(new ReleaseRequest(KeySet.of(Key.of("order:1")), 12)));
    }

    @Test
    void whenTheHolderChangesWhileTheDialogIsOpenNothingCanBeReleased() {
        showKeys();
        openForceRelease("order:1");
        network.change(held("order:1", 13, System.nanoTime() + 600 * SECOND));

        await().until(() -> robot.isDisabled("#force-release"));
        assertThat(robot.textOf("#force-standing"))
                .contains("The holder has changed")
                .contains("13");
        robot.clickOn("#force-release");
        robot.confirm();
        assertThat(network.releases).isEmpty();
    }

    @Test
    void whenTheServerAnswersNotCurrentTheNewHolderIsNamed() {
        network.releaseOutcome = new ReleaseOutcome.NotCurrent();
        showKeys();
        openForceRelease("order:1");
        robot.clickOn("#force-release");
        await().until(() -> !network.releases.isEmpty());
        network.change(held("order:1", 13, System.nanoTime() + 600 * SECOND));
        robot.clickOn("#rail-actions");
        robot.clickOn("token not current");

        await().until(() -> isShown(robot, "not released: the holder is 10.0.3.13:4000, with token 13"));
    }

    @Test
    void whenTheSelectedKeyVanishesItsActionsAreDisabledAndNoNeighbourIsAffected() {
        showKeys();
        select("order:1");
        network.drop("order:1");

        await().until(() -> robot.isDisabled("#action-force"));
        robot.type(KeyCode.F);
        assertThat(robot.lookup("#force-release").tryQuery()).isEmpty();
        assertThat(onFx(() -> console.window.keys().selectedKeyProperty().get()))
                .isEqualTo(Key.of("order:1"));
    }

    @Test
    void theSelectionStaysWithItsKeyWhileRowsComeAndGoAroundIt() throws Exception {
        showKeys();
        select("order:1");
        for (int i = 0; i < 6; i++) {
            network.change(held("a:" + i, 100 + i, System.nanoTime() + 600 * SECOND));
            int shown = 3 + i;
            await().until(() -> shownKeys().size() == shown);
            assertThat(onFx(() -> console.window.keys().selectedKeyProperty().get()))
                    .isEqualTo(Key.of("order:1"));
            assertThat(onFx(() -> table().getSelectionModel().getSelectedIndex()))
                    .isZero();
        }
    }

    @Test
    void aSilentLinkGreysTheTableAndTurnsForceReleaseOff() {
        showKeys();
        select("order:1");
        network.send(new Signal.Silent(System.nanoTime()));

        await().until(() -> robot.isDisabled("#action-force"));
        await().untilAsserted(() -> assertThat(table().getPseudoClassStates())
                .anySatisfy(state -> assertThat(state.getPseudoClassName()).isEqualTo("stale")));
    }

    @Test
    void pausingFreezesTheEventList() {
        showKeys();
        robot.clickOn("#keys-events");
        network.script(Observed.granted(1, "order:1", 1));
        await().until(() -> isShown(robot, "granted"));
        robot.clickOn("#pause-events");
        network.script(Observed.granted(2, "order:1", 2));

        await().until(() -> isShown(robot, "1 new"));
    }

    private void showKeys() {
        console.connect();
        long end = System.nanoTime() + 600 * SECOND;
        await().until(() -> !network.subscriptions.isEmpty());
        network.snapshot(held("order:1", 12, end, List.of(waiter(8, System.nanoTime()))), held("stock:A", 7, end));
        await().untilAsserted(() -> assertThat(shownKeys()).containsExactly("order:1", "stock:A"));
    }

    private void select(String key) {
        robot.clickOn(key);
        await().until(() -> Key.of(key)
                .equals(onFx(() -> console.window.keys().selectedKeyProperty().get())));
    }

    private void openForceRelease(String key) {
        select(key);
        robot.type(KeyCode.F);
        await().until(() -> robot.lookup("#force-release").tryQuery().isPresent());
    }

    private List<String> shownKeys() throws Exception {
        return onFx(() -> console.window.keys().shown().stream()
                .map(row -> row.key().text())
                .toList());
    }

    private TableView<?> table() {
        return robot.lookup(".keys-table").query();
    }
}
