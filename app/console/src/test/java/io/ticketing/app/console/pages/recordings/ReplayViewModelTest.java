package io.ticketing.app.console.pages.recordings;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.recording.replay.RecordingMetadata;
import io.ticketing.app.operations.recording.replay.ReplayStatus;
import io.ticketing.protocol.HostPort;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ReplayViewModelTest {
    private static final long START = 500 * SECOND;

    private final FakePlayer player = new FakePlayer();
    private final ReplayViewModel model = new ReplayViewModel(
            player,
            new RecordingMetadata(
                    Path.of("a.rec"),
                    List.of(new HostPort("db7", 5325)),
                    START,
                    START + 100 * SECOND,
                    1_764_590_400_000L,
                    List.of(),
                    false),
            new ComparisonViewModel(Path.of("a.rec"), Runnable::run, Runnable::run));

    @Test
    void theSliderFollowsThePlayerWithoutSendingItCommands() {
        seen(START + 40 * SECOND, false);

        assertThat(model.secondsProperty().get()).isEqualTo(40);
        assertThat(player.asked).isEmpty();
    }

    @Test
    void movingTheSliderMovesThePlayer() {
        model.secondsProperty().set(12.5);

        assertThat(player.asked).containsExactly("to " + (START + 12 * SECOND + SECOND / 2));
    }

    @Test
    void theSliderDoesNotFollowThePlayerDuringADrag() {
        model.setDragging(true);
        model.secondsProperty().set(80);
        seen(START + 3 * SECOND, false);
        assertThat(model.secondsProperty().get()).isEqualTo(80);

        model.setDragging(false);
        seen(START + 80 * SECOND, false);
        assertThat(model.secondsProperty().get()).isEqualTo(80);
    }

    /** Otherwise the slider would jump back to its old position until the new moment has been read. */
    @Test
    void theSliderStaysWhereItWasPutWhileThatPositionLoads() {
        model.secondsProperty().set(80);
        seen(START + 3 * SECOND, true);

        assertThat(model.secondsProperty().get()).isEqualTo(80);
    }

    @Test
    void oneButtonPlaysAndPauses() {
        model.playOrPause();
        player.status = new ReplayStatus(START, true, false, OptionalLong.empty(), Optional.empty());
        model.playOrPause();

        assertThat(player.asked).containsExactly("play", "pause");
    }

    @Test
    void speedsGoFromATenthToAHundredTimes() {
        assertThat(ReplayViewModel.SPEEDS).startsWith(0.1).endsWith(100.0).isSorted();
        model.speedProperty().set(100.0);

        assertThat(player.asked).containsExactly("speed 100.0");
    }

    private void seen(long nanos, boolean isReading) {
        player.status = new ReplayStatus(nanos, false, isReading, OptionalLong.empty(), Optional.empty());
        model.tick();
    }
}
