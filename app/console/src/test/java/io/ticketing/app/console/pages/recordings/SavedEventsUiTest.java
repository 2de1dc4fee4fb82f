package io.ticketing.app.console.pages.recordings;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.recording.Recorder;
import io.ticketing.app.operations.settings.Settings.Theme;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the console with a file as released consoles wrote it for "Keep on disk". */
@Tag("window")
class SavedEventsUiTest extends ConsoleTestBase {
    private static final HostPort FIRST = new HostPort("db7", 5325);
    private static final HostPort SECOND = new HostPort("db8", 5325);

    private Path saveEventsOfTwoLeaders() throws IOException {
        Path file = Files.createDirectories(folder.resolve("events")).resolve("events-20260302-140200-000-7.rec");
        AtomicLong now = new AtomicLong();
        try (Recorder recorder = Recorder.create(file, 1_000_000, now::get, () -> Instant.EPOCH.plusNanos(now.get()))) {
            recorder.accept(FIRST, new Signal.Events(List.of(Observed.granted(1, "morning", 1)), 0));
            now.addAndGet(TimeUnit.HOURS.toNanos(3));
            recorder.accept(FIRST, new Signal.Lost(FIRST, AppProblem.of("outage.leaderless"), 0));
            recorder.accept(FIRST, new Signal.Connecting(FIRST, 1));
            recorder.accept(SECOND, new Signal.Events(List.of(Observed.granted(1, "noon", 2)), 0));
        }
        return file;
    }

    @Test
    void theConsoleNamesTheFolderAndOpensTheFileWithTheEventsOfAllNodesAndItsOutages() throws IOException {
        Path file = saveEventsOfTwoLeaders();
        openConsole(Theme.LIGHT, 1_024, 700);
        robot.awaitText("#notice", "Your saved events stay in " + file.getParent());

        robot.interact(() -> console.recordings.open(file));

        await().untilAsserted(() -> assertThat(onFx(() ->
                        ShownTexts.of(Window.getWindows().getLast().getScene().getRoot())))
                .contains("morning", "None of the nodes that answer knows a leader.", "noon")
                .contains("This file has only events, and no keys or statistics.")
                .noneMatch(text ->
                        text.contains("Unreachable") || text.contains("No data") || text.contains("Connecting")));
    }
}
