package io.ticketing.app.operations.recording.replay;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.operations.recording.Recorder;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys arrive at second 101, and the events are half a minute behind them at first. */
class LateEventsReplayTest {
    private static final HostPort NODE = new HostPort("db7", 5325);
    private static final long KEYS_NANOS = 101 * SECOND;

    @TempDir
    private Path folder;

    private long nowNanos = 100 * SECOND;

    /** The files of a history, and the incidents that earlier releases saved from it, promise no heartbeat. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1_000})
    void lateEventsAreAwaitedWhateverTheWelcomePromises(int heartbeatMillis) throws IOException {
        try (Recording recording = Recording.open(record(heartbeatMillis, 3))) {
            assertThat(isCatchingUp(recording, KEYS_NANOS + 2 * SECOND)).isTrue();
            assertThat(isCatchingUp(recording, KEYS_NANOS + 4 * SECOND)).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"3, 3", "15, 0"})
    void aReplayOpensWhereTheEventsHaveReachedTheKeysIfThatIsSoon(int lateSeconds, int skippedSeconds)
            throws IOException {
        try (Replay replay = Replay.open(record(1_000, lateSeconds), () -> 0)) {
            replay.start(() -> {});
            await().until(() -> !replay.status().isReading());

            assertThat(replay.status().shownNanos()).isEqualTo(KEYS_NANOS + skippedSeconds * SECOND);
        }
    }

    private static boolean isCatchingUp(Recording recording, long nanos) {
        return RecordingAssessor.at(recording, nanos, DeclaredKeys.NONE, List.of())
                .diagnosis()
                .scope()
                .isCatchingUp();
    }

    private Path record(int heartbeatMillis, int lateSeconds) throws IOException {
        Path file = folder.resolve("a.rec");
        try (Recorder recorder =
                Recorder.create(file, Long.MAX_VALUE, () -> nowNanos, () -> Instant.ofEpochSecond(0, nowNanos))) {
            Welcome.Builder welcome = Welcome.newBuilder().setServerId("s").setHeartbeatMillis(heartbeatMillis);
            recorder.accept(NODE, new Signal.Connected(NODE, welcome.build()));
            nowNanos = KEYS_NANOS;
            recorder.accept(NODE, new Signal.Snapshot(List.of(), 0, nowNanos));
            EventScript script = new EventScript(0);
            for (int sample = 0; sample < 40; sample++, nowNanos += SECOND / 2) {
                script.now = nowNanos - (sample < 2 * lateSeconds ? 30 * SECOND : 0);
                recorder.accept(
                        NODE,
                        new Signal.Events(
                                script.granted(1, sample + 1, "k" + sample).take(), 0));
                recorder.accept(NODE, new Signal.Figures(NodeFigures.getDefaultInstance(), nowNanos));
            }
        }
        return file;
    }
}
