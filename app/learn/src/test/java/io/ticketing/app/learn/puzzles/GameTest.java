package io.ticketing.app.learn.puzzles;

import static io.ticketing.app.learn.puzzles.Puzzles.move;
import static io.ticketing.app.learn.puzzles.Puzzles.play;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.learn.puzzles.ProgramState.Status;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class GameTest {
    private final Puzzle checking = PuzzleFiles.read("puzzle-4-check-the-lease");
    private final Puzzle fenced = PuzzleFiles.read("puzzle-7-fencing");

    @Test
    void aCheckCatchesAPauseBeforeItAndOnlyTheReleaseIsLeft() {
        Game game = play(checking, "ada ada ada:PAUSE time time ada:RESUME ada");
        assertThat(game.stateOf("ada")).isEqualTo(new ProgramState(4, Status.RUNNING, true));
    }

    @Test
    void aCheckMissesAPauseAfterIt() {
        Game game = play(checking, "ada ada ada ada:PAUSE time time ben ben ben ben ada:RESUME ada");
        assertThat(game.corruptedResource().orElseThrow().value()).hasValue(110);
        assertThat(game.corruptedResource().orElseThrow().correctValue()).hasValue(130);
        assertThat(game.legalMoves()).isEmpty();
    }

    @Test
    void theNewHoldersReadFencesOffADelayedWrite() {
        Game game = play(fenced, "ada ada ada:DELAY_REQUEST time time ben ben ada:DELIVER ben ben ada");
        assertThat(game.stateOf("ada").hasGivenUp()).isTrue();
        assertThat(game.scene().resources().getFirst().value()).hasValue(120);
        assertThat(game.outcome()).isEqualTo(Game.Outcome.SURVIVED);
    }

    @Test
    void timeStandsStillWhileAProgramRuns() {
        assertThat(play(checking, "ada ben").legalMoves()).containsExactly(move("ada"), move("ada:PAUSE"));
    }

    @Test
    void timeStopsWhereALeaseEndsAndWakesAWaiter() {
        Game game = play(Puzzles.changed("puzzle-2-lease", "lease: 10", "lease: 2"), "ada ben ada:PAUSE time");
        assertThat(game.scene().clockNanos()).isEqualTo(2_000_000_000L);
        assertThat(game.stateOf("ben").status()).isEqualTo(Status.RUNNING);
    }

    @Test
    void aLostGrantLeavesAHolderThatWaitsForever() {
        Game game = play(fenced, "ada:DELAY_REQUEST ada:DELAY_REPLY ada:DROP_DELAYED ben");
        assertThat(game.stateOf("ada").status()).isEqualTo(Status.STUCK);
        assertThat(game.stateOf("ben").status()).isEqualTo(Status.QUEUED);
    }

    @Test
    void afterATimeoutAProgramCarriesOnAndReleasesNothing() {
        Game game = play(PuzzleFiles.read("puzzle-5-no-answer"), "ada:DROP_REQUEST time ada ada");
        assertThat(game.stateOf("ada").status()).isEqualTo(Status.FINISHED);
    }

    @Test
    void anAttemptWithoutALegalMoveHasEnded() {
        Puzzle puzzle = Puzzles.parse(
                "{title: t, goal: deadlock, faults: [], programs: {ada: [acquire: k], ben: [acquire: k]}}");
        assertThat(play(puzzle, "ada ben").outcome()).isEqualTo(Game.Outcome.SURVIVED);
    }

    @Test
    void anAttemptEndsAtTheLimitOfMoves() {
        assertThat(Game.replay(fenced, Collections.nCopies(Game.MAX_MOVES, move("time")))
                        .outcome())
                .isEqualTo(Game.Outcome.OUT_OF_MOVES);
    }
}
