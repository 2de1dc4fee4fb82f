package io.ticketing.app.console.pages.recordings;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.operations.recording.replay.RecordingMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(UiRobot.class)
class ComparisonViewTest {
    private final UiRobot robot = new UiRobot();

    @TempDir
    private Path folder;

    @Test
    void warnsOfATruncatedSecondRecordingUntilACompleteOneIsChosen() throws IOException {
        Path whole = RecordingsViewModelTest.record(folder.resolve("whole.rec"));
        byte[] bytes = Files.readAllBytes(whole);
        Path cut = Files.write(folder.resolve("cut.rec"), Arrays.copyOf(bytes, bytes.length - 1));
        RecordingMetadata metadata = new RecordingMetadata(whole, List.of(), 0, 1, 0, List.of(), false);
        List<String> warnings = new ArrayList<>();
        robot.interact(() -> {
            try (ComparisonViewModel model = new ComparisonViewModel(whole, Runnable::run, Runnable::run)) {
                ComparisonView view = new ComparisonView(new ReplayViewModel(new FakePlayer(), metadata, model));
                for (Path other : List.of(cut, whole)) {
                    model.compareWith(other);
                    view.tick(0);
                    warnings.add(((Label) view.lookup("#comparison-flaws")).getText());
                }
            }
        });
        assertThat(warnings.getFirst()).startsWith("cut.rec: The recording is truncated after");
        assertThat(warnings.getLast()).isEmpty();
    }
}
