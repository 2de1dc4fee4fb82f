package io.ticketing.app.console.pages.recordings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.kit.Theming;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.drills.run.Drills;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.recording.replay.FindingMark;
import io.ticketing.app.operations.recording.replay.Replay;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.names.NameTable;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.framework.junit5.Start;

/** Tests the slider with the bundled recording of a cluster whose replicas differ. */
@ExtendWith(UiRobot.class)
class ReplayTrackUiTest {
    private final UiRobot robot = new UiRobot();
    private Stage stage;

    @Start
    void start(Stage shown) {
        stage = shown;
    }

    @Test
    void theSliderHasTimesAndItsMarkLeadsToTheFindingByKeyboard(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("a.rec");
        try (InputStream bundled =
                Drills.class.getResourceAsStream("/io/ticketing/app/drills/demo/replicas-differ.rec")) {
            Files.copy(bundled, file);
        }
        try (Replay replay = Replay.open(file, System::nanoTime)) {
            ReplayBar bar = UiRobot.onFx(() -> show(replay));
            replay.start(() -> {});
            FindingMark mark =
                    await().until(replay::findings, found -> !found.isEmpty()).getFirst();
            assertThat(replay.insights().newest().diagnosis().active()).isEmpty();
            robot.interact(bar::tick);

            robot.interact(robot.lookup("#replay-slider").query()::requestFocus).type(KeyCode.TAB, KeyCode.SPACE);

            await().untilAsserted(() -> assertThat(
                            replay.insights().newest().diagnosis().active())
                    .extracting(Finding::kind)
                    .contains(mark.finding().kind()));
            assertThat(robot.lookup(".replay-finding").query().getAccessibleText())
                    .startsWith(Formats.clockTime(replay.metadata().wallMillis(mark.atNanos())));
            assertThat(UiRobot.onFx(() -> ShownTexts.of(bar.lookup(".replay-track"))))
                    .filteredOn(text -> text.matches("\\d\\d:\\d\\d:\\d\\d"))
                    .hasSizeGreaterThan(1);
        }
    }

    private ReplayBar show(Replay replay) {
        ComparisonViewModel comparison =
                new ComparisonViewModel(replay.metadata().file(), Runnable::run, Runnable::run);
        ReplayBar bar = new ReplayBar(
                new ReplayViewModel(replay, replay.metadata(), comparison),
                Optional.empty(),
                replay.insights(),
                NameTable.EMPTY,
                Optional::empty);
        stage.setScene(new Scene(bar, 900, 120));
        Theming.apply(stage.getScene(), Settings.Theme.LIGHT, 100);
        stage.show();
        return bar;
    }
}
