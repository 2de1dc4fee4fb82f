package io.ticketing.app.console.design;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.kit.Links;
import io.ticketing.app.console.testing.BusyServer;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.app.operations.settings.Settings.Theme;
import io.ticketing.protocol.Key;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import org.controlsfx.control.SegmentedButton;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Opens every view and each of its modes, with UUID keys, IPv6 addresses and tokens of 14 digits, and fails on any
 * {@link LayoutFaults layout fault}. With larger text, it fails on a button that is cut. {@code -Dticketing.views=keys,events} limits it to some views. Screenshots go to
 * {@code target/screenshots}.
 */
@Tag("window")
class LayoutUiTest extends ConsoleTestBase {

    private final List<String> faults = new ArrayList<>();

    private String suffix;

    @Test
    void theSmallestWindowFitsGermanAndNoButtonIsCutAtTwiceTheSize() throws Exception {
        everyViewFits(1024, 700, Language.GERMAN, Theme.LIGHT);

        robot.interact(() -> {
            console.stage.setWidth(1280);
            console.stage.setHeight(800);
            robot.lookup("#rail-theme").queryAs(ButtonBase.class).fire();
        });
        assertNoButtonIsCut(200, "dark-1280-200");
    }

    @ParameterizedTest
    @CsvSource({"100, 1280, 800", "150, 1920, 1080"})
    @Tag("pictures")
    void noButtonIsCutInOtherSizes(int percent, int width, int height) throws Exception {
        openConsole(Theme.LIGHT, width, height);
        switchLanguage(Language.GERMAN);
        fill();
        assertNoButtonIsCut(percent, "light-" + width + "-" + percent);
    }

    @Test
    @Tag("pictures")
    void theDefaultWindowFitsEnglish() throws Exception {
        everyViewFits(1280, 800, Language.ENGLISH, Theme.DARK);
    }

    @ParameterizedTest
    @CsvSource({
        "1024, 700, ENGLISH, DARK",
        "1280, 800, GERMAN, LIGHT",
        "1920, 1080, ENGLISH, LIGHT",
        "1920, 1080, GERMAN, DARK"
    })
    @Tag("pictures")
    void everyViewFits(int width, int height, Language language, Theme theme) throws Exception {
        suffix = ("-" + width + "-" + language + "-" + theme).toLowerCase(Locale.ROOT);
        openConsole(theme, width, height);
        switchLanguage(language);
        checkViews("empty-");

        fill();
        checkViews("");
        checkOpened("opened-key", new Subject.OfKey(Key.of(BusyServer.UUID_KEY)));
        checkOpened(
                "opened-client",
                console.window
                        .insights()
                        .newest()
                        .blockers()
                        .worst()
                        .getFirst()
                        .client()
                        .details());
        assertThat(faults).withFailMessage(() -> String.join("\n", faults)).isEmpty();
    }

    private void fill() {
        console.connect();
        new BusyServer(console.network, System.nanoTime()).play();
        console.network.sendStatistics(13, 1_204);
        await().until(() ->
                !console.window.insights().newest().blockers().worst().isEmpty());
        robot.interact(() -> console.select(Key.of(BusyServer.UUID_KEY)));
    }

    private void assertNoButtonIsCut(int percent, String look) throws Exception {
        setTextSize(percent);
        Set<String> cut = new TreeSet<>();
        for (String view : chosenViews()) {
            console.open(view);
            Screenshots.take("de-" + view + "-" + look, console.window);
            cut.addAll(onFx(() -> cut(console.window)));
        }
        cut.addAll(inForceRelease(look));
        assertThat(cut).isEmpty();
    }

    private Set<String> inForceRelease(String look) throws Exception {
        robot.interact(() -> {
            console.window.open("keys");
            console.select(Key.of(BusyServer.UUID_KEY));
            robot.lookup(".keys-table").query().requestFocus();
        });
        robot.type(KeyCode.F);
        await().until(() -> robot.lookup("#force-release").tryQuery().isPresent());
        Node dialog = robot.lookup("#force-release-dialog").query();
        Screenshots.take("de-force-release-" + look, dialog);
        return onFx(() -> cut(dialog));
    }

    private static Set<String> cut(Node root) {
        Set<String> cut = new TreeSet<>();
        LayoutFaults.visibleNodes(root)
                .filter(ButtonBase.class::isInstance)
                .map(ButtonBase.class::cast)
                .filter(ButtonBase::isTextTruncated)
                .filter(button -> !LayoutFaults.isCutOnPurpose(button))
                .forEach(button -> cut.add(button.getId() + " " + button.getText()));
        return cut;
    }

    private List<String> chosenViews() {
        return Optional.ofNullable(System.getProperty("ticketing.views"))
                .map(ids -> List.of(ids.split(",")))
                .orElseGet(console::viewIds);
    }

    private void checkOpened(String name, Subject subject) throws IOException {
        robot.interact(() -> Links.open(console.window, subject));
        check(name);
    }

    private void checkViews(String prefix) throws IOException {
        for (String view : chosenViews()) {
            console.open(view);
            check(prefix + view);
            if (prefix.isEmpty()) {
                checkModes(view, new HashSet<>());
            }
        }
    }

    /** Selects each mode that is offered, including the modes that appear only inside another one. */
    private void checkModes(String view, Set<ToggleButton> seen) throws IOException {
        List<ToggleButton> offered = onFx(() -> LayoutFaults.visibleNodes(console.window.getCenter())
                .filter(node -> node instanceof SegmentedButton && !node.isDisabled())
                .flatMap(node -> ((SegmentedButton) node).getButtons().stream())
                .filter(mode -> seen.add(mode) && !mode.isSelected())
                .toList());
        // Inner modes come later in the scene, and would disappear with the outer mode that contains them.
        for (ToggleButton mode : offered.reversed()) {
            onFx(() -> {
                mode.setSelected(true);
                return null;
            });
            check(view + "-" + mode.getId());
            checkModes(view, seen);
        }
    }

    private void check(String name) throws IOException {
        LayoutFaults.in(console.window).forEach(fault -> faults.add(name + ": " + fault));
        Screenshots.save("layout-" + name + suffix, console.window);
    }
}
