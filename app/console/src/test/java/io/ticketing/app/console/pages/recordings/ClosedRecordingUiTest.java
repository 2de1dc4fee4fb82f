package io.ticketing.app.console.pages.recordings;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.operations.recording.Recorder;
import io.ticketing.app.operations.settings.Settings.Theme;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import javafx.scene.Parent;
import javafx.stage.Window;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("window")
class ClosedRecordingUiTest extends ConsoleTestBase {

    @BeforeEach
    void start() {
        openConsole(Theme.LIGHT, 1_240, 760);
    }

    /** A leaked window would keep the whole recording alive, so a user who opens many would run out of memory. */
    @Test
    void aClosedRecordingsWindowIsGarbageCollected() throws Exception {
        WeakReference<Parent> content = openAndClose(recorded());

        await().until(() -> {
            System.gc();
            return content.get() == null;
        });
    }

    private Path recorded() throws IOException {
        Path file = folder.resolve("a.rec");
        try (Recorder recorder = Recorder.create(file, 1_000_000, System::nanoTime, InstantSource.system())) {
            recorder.accept(new HostPort("db7", 5325), new Signal.Events(List.of(Observed.granted(1, "k", 1)), 0));
        }
        return file;
    }

    private WeakReference<Parent> openAndClose(Path file) throws Exception {
        robot.interact(() -> console.recordings.open(file));
        await().until(() -> robot.lookup("#replay-banner").tryQuery().isPresent());
        return onFx(() -> {
            Window window = Window.getWindows().getLast();
            WeakReference<Parent> content =
                    new WeakReference<>(window.getScene().getRoot());
            window.hide();
            return content;
        });
    }
}
