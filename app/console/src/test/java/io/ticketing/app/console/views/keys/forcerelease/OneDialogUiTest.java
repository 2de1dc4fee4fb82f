package io.ticketing.app.console.views.keys.forcerelease;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollBar;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the force-release dialog is the same by every way in, fits a small window, and invents no holder. */
@Tag("window")
class OneDialogUiTest extends ConsoleTestBase {
    private static final double HEIGHT = 600;
    private static final double TITLE_BAR = 30;
    private static final String DURATION = "(\\d+ min )?[\\d.]+ s\\b";

    private void start(Settings.Theme theme, boolean isProduction) {
        openConsole(theme, 900, HEIGHT);
        console.connect(new Safeguards(isProduction, false));
        console.network.snapshot(
                IntStream.rangeClosed(1, 12).mapToObj(OneDialogUiTest::cart).toArray(ReportedKey[]::new));
    }

    private static ReportedKey cart(int id) {
        return held("cart:" + id, 100 + id, System.nanoTime() + 600 * SECOND);
    }

    private Node dialog() {
        return await().until(() -> robot.lookup("#force-release-dialog").<Node>tryQuery(), Optional::isPresent)
                .orElseThrow();
    }

    private List<Node> shownNodes() {
        Node dialog = dialog();
        return onFx(() -> LayoutFaults.visibleNodes(dialog).toList());
    }

    /** Returns the texts with a placeholder for each duration. The times keep running, so even their units can change. */
    private List<String> words() {
        List<Node> nodes = shownNodes();
        return onFx(() -> nodes.stream()
                .filter(Label.class::isInstance)
                .map(label -> ((Label) label).getText().replaceAll(DURATION, "(time)"))
                .toList());
    }

    private void awaitWords(String part) {
        await().untilAsserted(() -> assertThat(words()).anyMatch(text -> text.contains(part)));
    }

    private void assertFits(String picture) throws IOException {
        Node dialog = dialog();
        Screenshots.take(picture, dialog);
        assertThat(onFx(() -> dialog.getScene().getHeight())).isLessThanOrEqualTo(HEIGHT - TITLE_BAR);
        assertThat(LayoutFaults.in(dialog)).isEmpty();
    }

    private void confirmAndAwaitRelease(String key, long token) {
        assertThat(robot.isDisabled("#force-release")).isTrue();
        robot.clickOn("#force-typed-key").write(key).clickOn("#force-release");
        await().untilAsserted(() -> assertThat(console.network.releases)
                .extracting(ReleaseRequest::fencingToken)
                .containsExactly(token));
    }

    @Test
    void oneLockLooksTheSameWhetherItWasSelectedTypedOrFoundByItsClient() throws IOException {
        start(Settings.Theme.LIGHT, false);
        robot.clickOn("cart:1").type(KeyCode.F);
        awaitWords("none seen");
        assertFits("force-one");
        List<String> selected = words();
        robot.clickOn("#force-cancel").rightClickOn("cart:1").clickOn("Force release all keys of this client…");
        await().untilAsserted(() -> assertThat(words()).isEqualTo(selected));
        robot.clickOn("#force-cancel");
        typeRelease("cart:1", "101");
        await().untilAsserted(() -> assertThat(words()).isEqualTo(selected));
    }

    @ParameterizedTest
    @CsvSource({"LIGHT, ENGLISH, true", "DARK, GERMAN, false"})
    void aLateWarningHidesNoFactInASmallWindow(Settings.Theme theme, Settings.Language language, boolean isProduction)
            throws IOException {
        start(theme, isProduction);
        switchLanguage(language);
        robot.clickOn("cart:1").type(KeyCode.F);
        dialog();
        robot.interact(() -> console.window
                .insights()
                .query(query -> query.withDeclared(new DeclaredKeys(
                        List.of(), Map.of(), Map.of(new KeyPattern("cart:*"), Expectation.of(KeyUse.MARKER))))));
        await().until(() -> !robot.textOf("#force-use-warning").isEmpty());
        assertFits("force-one-marker-" + language);
        assertThat(shownNodes()).noneMatch(ScrollBar.class::isInstance);

        robot.clickOn("#force-cancel")
                .clickOn("cart:1")
                .push(KeyCode.CONTROL, KeyCode.A)
                .type(KeyCode.F);
        assertFits("force-several-" + language);
    }

    @Test
    void aTypedLockCanBeReleasedWhileTheDataIsStale() throws IOException {
        start(Settings.Theme.DARK, true);
        console.network.send(new Signal.Silent(System.nanoTime()));
        typeRelease("cart:1", "101");

        awaitWords("The console cannot see who holds this key.");
        assertFits("force-typed-stale");
        assertThat(robot.textOf("#force-who")).isEqualTo("unknown");
        assertThat(robot.textOf("#force-warning")).contains("not notified");
        confirmAndAwaitRelease("cart:1", 101);
    }

    @Test
    void aTokenThatIsNotGrantedYetHasNoHolderUntilItIsGranted() throws IOException {
        start(Settings.Theme.LIGHT, true);
        typeRelease("cart:12", "113");

        awaitWords("Nobody holds the key with this token now.");
        assertFits("force-typed-ungranted");
        assertThat(words()).noneMatch(text -> text.matches("(?is).*\\b(holder|lease|whom).*"));
        assertThat(robot.textOf("#force-warning")).isEmpty();

        console.network.change(Observed.held("cart:12", 113, System.nanoTime() + 600 * Observed.SECOND));
        awaitWords("The holder is not notified");
        assertFits("force-typed-granted");
        confirmAndAwaitRelease("cart:12", 113);
    }
}
