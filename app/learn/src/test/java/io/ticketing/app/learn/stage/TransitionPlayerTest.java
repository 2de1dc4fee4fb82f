package io.ticketing.app.learn.stage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransitionPlayerTest {
    private final Playhead end = Plays.of(Plays.lesson("one-holder")).get(1);
    private boolean isMotionReduced;
    private final TransitionPlayer player = new TransitionPlayer(() -> isMotionReduced, end.start());

    @Test
    void transitionsArePlayedOneAfterAnother() {
        player.play(end.start(), end.steps());
        player.elapse(1_200_000_000L);
        assertThat(player.playhead().progress()).isEqualTo(1.5);

        player.elapse(400_000_000L);
        assertThat(player.playhead()).isEqualTo(end);
    }

    @Test
    void withReducedMotionAStepIsShownAtItsEnd() {
        isMotionReduced = true;
        player.play(end.start(), end.steps());

        assertThat(player.playhead()).isEqualTo(end);
    }

    @Test
    void aLongStepIsPlayedFaster() {
        player.play(end.start(), List.of(Collections.nCopies(100, end.lastStep().getFirst())));
        player.elapse(5_900_000_000L);
        assertThat(player.isMoving()).isTrue();

        player.elapse(200_000_000L);
        assertThat(player.isMoving()).isFalse();
    }
}
