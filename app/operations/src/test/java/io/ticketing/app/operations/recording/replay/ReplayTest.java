package io.ticketing.app.operations.recording.replay;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.recording.Recorder;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.state.KeyMirror;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplayTest {
    private static final HostPort NODE = new HostPort("db7", 5325);
    private static final int SECONDS = 100;

    @TempDir
    private Path folder = Path.of("");

    private final AtomicLong real = new AtomicLong();
    private final AtomicInteger hops = new AtomicInteger();
    private final AtomicInteger beginnings = new AtomicInteger();
    private final KeyMirror keys = new KeyMirror();
    private Replay replay;

    /** Records a grant of another key every second. The key's state arrives half a second after its event. */
    @BeforeEach
    void record() throws IOException {
        long[] now = {0};
        Path file = folder.resolve("a.rec");
        try (Recorder recorder = Recorder.create(file, 100_000_000, () -> now[0], InstantSource.system())) {
            for (int i = 0; i <= SECONDS; i++) {
                now[0] = i * SECOND;
                recorder.accept(NODE, new Signal.Events(List.of(Observed.granted(i, "k" + i, i)), 0));
                now[0] += SECOND / 20;
                recorder.accept(NODE, new Signal.Snapshot(List.of(Observed.held("k" + i, i, now[0])), 1, now[0]));
            }
        }
        replay = new Replay(Recording.open(file), real::get);
        replay.store().listen((_, changes) -> keys.apply(changes));
        replay.store()
                .listen((_, changes) -> beginnings.addAndGet(changes.newServer() && changes.replaceAll() ? 1 : 0));
        replay.start(hops::incrementAndGet);
        await().until(() -> !replay.status().isReading());
    }

    @AfterEach
    void close() {
        replay.close();
    }

    @Test
    void itGoesToAnyMomentAndBack() {
        replay.moveTo(70 * SECOND + SECOND / 2);
        awaitKey("k70", 70 * SECOND + SECOND / 2);
        replay.moveTo(3 * SECOND + SECOND / 2);
        awaitKey("k3", 3 * SECOND + SECOND / 2);
    }

    @Test
    void anInternalErrorPausesWithAMessageAndTheReplayCanGoOn() {
        Store.Subscription broken = replay.store().listen((_, _) -> {
            throw new IllegalStateException("made up");
        });
        replay.moveTo(70 * SECOND + SECOND / 2);
        await().untilAsserted(() -> assertThat(replay.status().problem())
                .hasValueSatisfying(problem -> assertThat(problem.toString()).contains("internal error")));

        broken.close();
        replay.moveTo(3 * SECOND + SECOND / 2);
        awaitKey("k3", 3 * SECOND + SECOND / 2);
        assertThat(replay.status().problem()).isEmpty();
    }

    @Test
    void aStepOfLessThanASecondRenewsTheStatistics() {
        replay.moveTo(6 * SECOND - SECOND / 10);
        awaitKey("k5", 6 * SECOND - SECOND / 10);

        replay.toNextEvent();
        awaitKey("k6", 6 * SECOND + SECOND / 10);

        assertThat(replay.insights().newest().statisticsNanos()).isEqualTo(6 * SECOND + SECOND / 10);
    }

    @Test
    void itPlaysAtItsSpeedUntilTheEnd() {
        replay.setSpeed(10);
        replay.play();
        await().until(() -> replay.status().isPlaying());
        real.addAndGet(2 * SECOND + SECOND / 20);
        await().until(() -> replay.status().shownNanos() >= 20 * SECOND);
        assertThat(replay.status().shownNanos()).isLessThan(21 * SECOND);

        real.addAndGet(SECONDS * SECOND);
        await().untilAsserted(() -> {
            assertThat(replay.status().isPlaying()).isFalse();
            assertThat(replay.status().shownNanos()).isEqualTo(SECONDS * SECOND + SECOND / 20);
        });
        replay.play();
        await().until(() -> replay.status().shownNanos() == 0);
    }

    @Test
    void steppingPausesWhereAnEventAndItsEffectAreVisible() {
        replay.moveTo(5 * SECOND + SECOND / 2);
        awaitKey("k5", 5 * SECOND + SECOND / 2);
        replay.toNextEvent();
        awaitKey("k6", 6 * SECOND + SECOND / 10);
        replay.toNextEvent();
        awaitKey("k7", 7 * SECOND + SECOND / 10);
        replay.toPreviousEvent();
        awaitKey("k6", 6 * SECOND + SECOND / 10);
        replay.moveTo(6 * SECOND + SECOND / 2);
        awaitKey("k6", 6 * SECOND + SECOND / 2);
        replay.toPreviousEvent();
        awaitKey("k6", 6 * SECOND + SECOND / 10);
    }

    /**
     * Second 70 of the recording is first shown from the last full snapshot in the file, which is ten seconds older.
     */
    @Test
    void earlierDataIsReadInTheBackground() throws IOException {
        try (Replay quick = new Replay(Recording.open(folder.resolve("a.rec")), real::get, 0)) {
            AtomicReference<ReplayStatus> atOnce = new AtomicReference<>();
            quick.moveTo(70 * SECOND);
            quick.start(() -> atOnce.compareAndSet(null, quick.status()));
            await().until(() -> quick.status().shownNanos() == 70 * SECOND
                    && quick.status().partlySinceNanos().isEmpty());

            real.addAndGet(SECOND);
            await().until(() -> quick.insights().newest().events() == 71);
            quick.moveTo(95 * SECOND);
            await().until(() -> quick.status().shownNanos() == 95 * SECOND
                    && quick.status().partlySinceNanos().isEmpty());
            real.addAndGet(SECOND);
            await().until(() -> quick.insights().newest().events() == 96);
        }
    }

    @Test
    void aSmallStepBackReadsTheEarlierDataAgain() throws IOException {
        try (Replay quick = new Replay(Recording.open(folder.resolve("a.rec")), real::get, 0)) {
            quick.moveTo(71 * SECOND);
            quick.start(() -> {});
            for (int second : new int[] {71, 70}) {
                quick.moveTo(second * SECOND);
                await().until(() -> quick.status().shownNanos() == second * SECOND
                        && quick.status().partlySinceNanos().isEmpty());

                assertThat(quick.insights().newest().events()).isEqualTo(second + 1);
            }
        }
    }

    /** During playback, statistics are recomputed a few times a second. In this test, that interval never elapses. */
    @Test
    void backgroundReadingNeverLeavesTheViewsWithoutStatistics() throws IOException {
        try (Replay quick = new Replay(Recording.open(folder.resolve("a.rec")), real::get, 0)) {
            quick.moveTo(70 * SECOND);
            quick.play();
            quick.start(() -> {});
            await().until(() -> quick.status().isPlaying()
                    && quick.status().shownNanos() == 70 * SECOND
                    && quick.status().partlySinceNanos().isEmpty());

            assertThat(quick.insights().newest().events()).isEqualTo(71);
        }
    }

    @Test
    void aCatchUpStopsAndReportsAnUnreadableFile() throws IOException {
        Recording recording = Recording.open(folder.resolve("a.rec"));
        try (recording;
                InsightCatchUp catchUp =
                        new InsightCatchUp(recording, () -> new Analysis(new AnalysisRequest(), _ -> 0))) {
            Files.write(folder.resolve("a.rec"), new byte[40]);
            catchUp.readBefore(70 * SECOND, 75 * SECOND);

            await().untilAsserted(
                            () -> assertThatThrownBy(catchUp::take).hasRootCauseMessage("the file has become shorter"));
            assertThat(catchUp.isReading()).isFalse();
        }
    }

    @Test
    void theShownStateStaysWhenTheFileBecomesUnreadable() throws IOException {
        replay.moveTo(70 * SECOND);
        await().until(() -> replay.status().shownNanos() == 70 * SECOND);
        Files.write(folder.resolve("a.rec"), new byte[40]);
        replay.moveTo(3 * SECOND);
        int before = hops.get();
        await().until(() -> !replay.status().problem().isEmpty());

        assertThat(replay.status().problem()).get().asString().contains("shorter");
        assertThat(replay.status().shownNanos()).isEqualTo(70 * SECOND);
        assertThat(hops.get()).isBetween(before, before + 1);
    }

    private void awaitKey(String key, long shownNanos) {
        await().untilAsserted(() -> {
            assertThat(replay.status().isReading()).isFalse();
            assertThat(replay.status().shownNanos()).isEqualTo(shownNanos);
            assertThat(keys.all().keySet()).extracting(Object::toString).containsExactly(key);
        });
    }

    @Test
    void aPausedReplayIsAnalysedAgainWhenDeclarationsArrive() {
        replay.moveTo(70 * SECOND + SECOND / 2);
        awaitKey("k70", 70 * SECOND + SECOND / 2);
        int before = beginnings.get();
        DeclaredKeys declared = new DeclaredKeys(List.of(), Map.of("k", Expectation.of(KeyUse.MARKER)));

        replay.insights().query(query -> query.withDeclared(declared));

        await().until(() -> beginnings.get() > before);
        int shown = hops.get();
        await().until(() -> hops.get() > shown + 1);
        awaitKey("k70", 70 * SECOND + SECOND / 2);
        assertThat(beginnings).hasValue(before + 1);
    }
}
