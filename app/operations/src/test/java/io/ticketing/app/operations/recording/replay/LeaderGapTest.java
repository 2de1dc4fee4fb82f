package io.ticketing.app.operations.recording.replay;

import static io.ticketing.app.operations.state.ClusterObservations.connected;
import static io.ticketing.app.operations.state.ClusterObservations.follows;
import static io.ticketing.app.operations.state.ClusterObservations.leads;
import static io.ticketing.app.operations.state.ClusterObservations.lost;
import static io.ticketing.app.operations.state.ClusterObservations.observer;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.recording.Recorder;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.state.LeaderChange;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first leader cannot be observed from second 10 on. The recording has the full state about every 30 seconds. */
class LeaderGapTest {
    private static final int LOST = 10;

    @TempDir
    private Path folder;

    private long nowNanos = SECOND;

    /** A follower's word is good up to five seconds before it was given. */
    @ParameterizedTest
    @CsvSource({"11, 13, 4", "20, 22, 8", "25, 40, 21", "45, 47, 8"})
    void aJumpShowsTheGapThatWasSeenLive(int failed, int elected, int gapSeconds) throws IOException {
        record(failed, elected);

        try (Recording recording = Recording.open(folder.resolve("a.rec"))) {
            for (int second : new int[] {elected + 1, 70}) {
                LeaderChange live = lastChange(new StoreSeeker(recording, 100 * SECOND), second);
                assertThat(live.leaderlessNanos()).isEqualTo(gapSeconds * SECOND);
                assertThat(lastChange(new StoreSeeker(recording, 0), second)).isEqualTo(live);
            }
        }
    }

    private static LeaderChange lastChange(StoreSeeker seeker, int second) {
        seeker.goTo(second * SECOND);
        return seeker.store().state().nodes().leadership().changes().getFirst();
    }

    private void record(int failed, int elected) throws IOException {
        try (Recorder recorder = Recorder.create(
                folder.resolve("a.rec"), Long.MAX_VALUE, () -> nowNanos, () -> Instant.ofEpochSecond(0, nowNanos))) {
            for (int slot = 0; slot < 3; slot++) {
                recorder.accept(observer(slot), connected(slot));
            }
            for (int second = 1; second <= 70; second++) {
                nowNanos = second * SECOND;
                if (second <= LOST) {
                    recorder.accept(observer(0), second < LOST ? report(leads(0, 1, 5), 1) : lost(0, nowNanos));
                }
                if (second < elected) {
                    Signal report = second < failed ? report(follows(0, 1, 5), 1) : report(follows(-1, 1, 5), failed);
                    recorder.accept(observer(1), report);
                    recorder.accept(observer(2), report);
                } else {
                    recorder.accept(observer(1), report(leads(1, 2, 5), elected));
                    recorder.accept(observer(2), report(follows(1, 2, 5), elected));
                }
            }
        }
    }

    private Signal report(NodeFigures.Builder figures, int sinceSecond) {
        return new Signal.Figures(
                figures.setLeaderClaimMillis((nowNanos - sinceSecond * SECOND) / 1_000_000)
                        .build(),
                nowNanos);
    }
}
