package io.ticketing.app.operations.recording.replay;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.recording.Recording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplayJumpTest {
    @TempDir
    private Path folder;

    /** Only the earlier holds show that the last one, and the queue behind it, are normal. */
    @Test
    void noFindingRestsOnHistoryThatHasNotBeenReadYet() throws IOException {
        Scene scene = new Scene().recorded();
        Actor job = scene.client();
        scene.times(6, 81, _ -> job.hold("k", 80));
        job.hold("k", 80);
        scene.run(1);
        scene.queue(1, "k");
        scene.run(70);
        assertThat(scene.assess().diagnosis().active()).isEmpty();
        scene.record(folder.resolve("a.rec"));

        List<Diagnosis> shown = new CopyOnWriteArrayList<>();
        Recording recording = Recording.open(folder.resolve("a.rec"));
        try (Replay replay = new Replay(recording, () -> 0, 0)) {
            replay.moveTo(recording.endNanos() - SECOND);
            replay.start(() -> shown.add(replay.insights().newest().diagnosis()));
            await().until(() -> !replay.status().isReading()
                    && replay.status().partlySinceNanos().isEmpty());
        }

        assertThat(shown).flatMap(Diagnosis::active).isEmpty();
        assertThat(shown.getFirst().scope().isLoadingHistory()).isTrue();
        assertThat(shown.getLast().scope().loading()).isEmpty();
    }
}
