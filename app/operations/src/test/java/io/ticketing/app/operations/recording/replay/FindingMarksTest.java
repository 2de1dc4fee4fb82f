package io.ticketing.app.operations.recording.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.operations.analysis.Assessment;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FindingMarksTest {
    @TempDir
    private Path folder;

    /** The search for marks and the replay run their checks at different instants, which depend on where the replay has stood. */
    @Test
    void aPausedReplayAndACommandShowTheFindingsOfItsVeryMoment() throws IOException {
        Scene scene = new Scene().recorded();
        scene.usuallyHeld("k", 0.1).take("k");
        scene.queue(3, "k");
        scene.times(50, 0.6, _ -> {});
        Path file = folder.resolve("a.rec");
        scene.record(file);

        try (Replay replay = Replay.open(file, () -> 0)) {
            replay.start(() -> {});
            await().until(() -> !replay.isSearchingFindings());
            FindingMark mark = replay.findings().getFirst();
            restAt(replay, mark.atNanos());
            assertThat(replay.insights().newest().diagnosis().active())
                    .extracting(Finding::kind, Finding::severity)
                    .contains(tuple(mark.finding().kind(), mark.finding().severity()));

            long betweenRuns = mark.atNanos() + TimeUnit.MILLISECONDS.toNanos(300);
            restAt(replay, betweenRuns);
            assertThat(replay.insights().newest().diagnosis().scope().toNanos()).isEqualTo(betweenRuns);
            try (Recording recording = Recording.open(file)) {
                Assessment printed = RecordingAssessor.at(recording, betweenRuns, DeclaredKeys.NONE, List.of());
                assertThat(printed.diagnosis().scope().toNanos()).isEqualTo(betweenRuns);
            }
        }
    }

    private static void restAt(Replay replay, long nanos) {
        replay.moveTo(nanos);
        await().until(() -> replay.status().shownNanos() == nanos
                && replay.status().partlySinceNanos().isEmpty());
    }
}
