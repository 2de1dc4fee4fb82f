package io.ticketing.app.console.views.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.ticketing.app.console.views.learn.RequestOptions.Delivery;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.code.ClientLanguage;
import io.ticketing.app.learn.lessons.read.ReadOutcome;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import io.ticketing.app.learn.lessons.statements.Move;
import io.ticketing.app.learn.simulation.scene.Message;
import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.app.learn.stage.Playhead;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ScenarioViewModelTest {
    private static final long SECOND = 1_000_000_000L;

    private final ScenarioViewModel model = new ScenarioViewModel(scenario("r1-hand-over"), () -> true);

    private static Scenario scenario(String name) {
        return ScenarioFiles.read(name) instanceof ReadOutcome.Valid(Scenario scenario)
                ? scenario
                : fail(name + " cannot be read");
    }

    static List<Scenario> all() {
        return ScenarioFiles.ofSpecification();
    }

    @Test
    void aStepLightsTheRowsThatItFired() {
        model.step();
        model.step();
        model.step();

        assertThat(model.fired()).containsExactly(MatrixRow.R1, MatrixRow.A4);
        assertThat(model.exchanges()).hasSize(2);
        assertThat(model.exchanges().getFirst().before()).contains("held by ada", "waiting: ben");
        assertThat(model.exchanges().getFirst().after()).contains("held by ben with token 2");
    }

    @Test
    void bytesCarryTheRequestIdsOfTheActorsConnection() {
        model.step();

        assertThat(model.exchanges().getFirst().frames())
                .filteredOn(frame -> frame.wire() == WireVersion.V0_4)
                .extracting(frame -> HexFormat.of().formatHex(frame.bytes()))
                .containsExactly(
                        "4100120000000000000001001e6f726465723a3432", "41001000000000000000010000000000000001");
    }

    @Test
    void playingDoesOneStepAtATimeAndStopsAtTheEnd() {
        model.play(true);
        assertThat(model.elapse(SECOND)).isTrue();
        assertThat(model.elapse(SECOND + 1)).isFalse();
        while (!model.isOver()) {
            assertThat(model.elapse(4 * SECOND)).isTrue();
        }
        assertThat(model.isPlaying()).isFalse();
        assertThat(model.elapse(99 * SECOND)).isFalse();
    }

    @Test
    void withPredictionsARequestWaitsForAGuess() {
        model.predict(true);
        model.step();
        assertThat(model.reports()).isEmpty();
        assertThat(model.isGuessDue()).isTrue();

        model.guess(MatrixRow.A1);
        assertThat(model.lastGuess())
                .hasValueSatisfying(guess -> assertThat(guess.isRight()).isTrue());
        model.guess(MatrixRow.A1);
        assertThat(model.lastGuess()).contains(new ScenarioViewModel.Guess(MatrixRow.A1, MatrixRow.A4));
        assertThat(model.rightGuesses()).isEqualTo(1);
        assertThat(model.guesses()).isEqualTo(2);
    }

    @Test
    void timeDoesNotMoveWhileAGuessIsDueEvenWhenPlaying() {
        model.predict(true);
        model.play(true);

        assertThat(model.elapse(SECOND)).isFalse();
        assertThat(model.reports()).isEmpty();
    }

    @Test
    void onlyRequestStepsAskForAGuess() {
        model.choose(scenario("a2-expired-key"));
        model.predict(true);
        model.guess(MatrixRow.A1);
        assertThat(model.isGuessDue()).isFalse();
        model.guess(MatrixRow.A2);
        assertThat(model.guesses()).isEqualTo(1);
        model.step();
        assertThat(model.reports()).hasSize(2);
    }

    @Test
    void restartingResetsTheScore() {
        model.predict(true);
        model.guess(MatrixRow.R4);
        model.restart();

        assertThat(model.guesses()).isZero();
        assertThat(model.reports()).isEmpty();
        assertThat(model.isPredicting()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("all")
    void everyScenarioCanBeGuessedToItsEndAndExplained(Scenario scenario) {
        model.choose(scenario);
        model.predict(true);
        while (!model.isOver()) {
            if (model.isGuessDue()) {
                model.guess(MatrixRow.R4);
                assertThat(model.exchanges()).isNotEmpty();
            } else {
                model.step();
            }
        }
        assertThat(model.guesses()).isPositive();
        assertThat(model.reports()).hasSize(scenario.steps().size());
    }

    @Test
    void customStepsRunAtOnceOnATableWithSmallQueues() {
        ScenarioViewModel own = new ScenarioViewModel(Scenario.open(), () -> true);
        ask(own, "ada", "0");
        ask(own, "ben", "30");
        ask(own, "cem", "30");
        ask(own, "dee", "30");

        assertThat(own.fired()).containsExactly(MatrixRow.A5);
        assertThat(key(own)).satisfies(key -> {
            assertThat(key.holder()).isEqualTo("ada");
            assertThat(key.waiters()).containsExactly("ben", "cem");
        });
        own.add(RequestOptions.pass(30));
        assertThat(own.fired()).contains(MatrixRow.EXPIRY, MatrixRow.A4);
    }

    @Test
    void withPredictionsACustomRequestWaitsForAGuessAndBlocksFurtherOnes() {
        ScenarioViewModel own = new ScenarioViewModel(Scenario.open(), () -> true);
        own.predict(true);
        ask(own, "ada", "0");
        ask(own, "ben", "0");
        assertThat(own.reports()).isEmpty();
        assertThat(own.isGuessDue()).isTrue();
        own.guess(MatrixRow.A1);

        assertThat(own.rightGuesses()).isEqualTo(1);
        assertThat(own.isGuessDue()).isFalse();
        assertThat(own.upcoming()).isEmpty();
    }

    @Test
    void aReleaseShowsTheTokenThatWasTypedOrTheOneTheActorGotLast() {
        ScenarioViewModel own = new ScenarioViewModel(Scenario.open(), () -> true);
        ask(own, "ada", "0");
        release(own, "ben", "1000");
        assertThat(own.fired()).containsExactly(MatrixRow.R3);
        release(own, "ben", "");
        assertThat(answer(own)).startsWith("ben asks to release printer with a made-up token.");
        assertThat(own.fired()).containsExactly(MatrixRow.R3);
        release(own, "ada", "");
        assertThat(own.fired()).containsExactly(MatrixRow.R2);
    }

    @Test
    void optionsWithAWrongFieldAreInvalid() {
        assertThat(List.of(
                        new RequestOptions("a b", "0", "30", "", Delivery.NORMAL),
                        new RequestOptions("a", "-1", "30", "", Delivery.NORMAL),
                        new RequestOptions("a", "0", "0", "", Delivery.NORMAL),
                        new RequestOptions("a", "0", "30", "0", Delivery.NORMAL)))
                .noneMatch(RequestOptions::isValid);
    }

    @Test
    void fourTimesTheSpeedStepsInAQuarterOfTheTime() {
        model.speed(4);
        model.play(true);
        model.elapse(0);
        assertThat(model.elapse(SECOND - 1)).isFalse();
        assertThat(model.elapse(1)).isTrue();
    }

    @Test
    void predictingKeepsTheStorySoFar() {
        model.step();
        model.predict(true);
        assertThat(model.reports()).hasSize(1);
        assertThat(model.isGuessDue()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("all")
    void goingBackAndForthShowsTheSameStages(Scenario scenario) {
        model.choose(scenario);
        while (!model.isOver()) {
            Playhead before = model.playhead();
            model.step();
            Playhead after = model.playhead();
            model.back();
            assertThat(model.playhead()).isEqualTo(before);
            model.step();
            assertThat(model.playhead()).isEqualTo(after);
        }
    }

    @Test
    void aCustomStepAfterGoingBackReplacesTheLaterSteps() {
        ScenarioViewModel own = new ScenarioViewModel(Scenario.open(), () -> true);
        ask(own, "ada", "0");
        ask(own, "ben", "30");
        own.back();
        ask(own, "cem", "30");
        assertThat(key(own).holder()).isEqualTo("ada");
        assertThat(key(own).waiters()).containsExactly("cem");
    }

    @Test
    void theLeaseIsSeenToRunDownBeforeTheKeyChangesHandsAndTheOldHolderIsFenced() {
        ScenarioViewModel own = new ScenarioViewModel(Scenario.open(), () -> false);
        ask(own, "ada", "0");
        ask(own, "ben", "60");
        own.add(RequestOptions.pass(40));
        own.elapse(600_000_000L);
        assertThat(key(own).holder()).isEqualTo("ada");
        assertThat(key(own).leaseLeftNanos()).isEqualTo(15 * SECOND);
        own.elapse(6 * SECOND);
        assertThat(key(own).holder()).isEqualTo("ben");

        for (String writer : List.of("ben", "ada")) {
            own.add(RequestOptions.usual("printer").step(Move.Kind.WRITE.by(writer), 0));
        }
        assertThat(new MatrixFormatter().answer(own.reports().getLast()))
                .endsWith("ledger rejects token 1, because it has seen token 2.");
    }

    @Test
    void theCodeNotesWhereClientsDifferAndWhatNoneOfThemCanSend() {
        ScenarioViewModel own = new ScenarioViewModel(Scenario.open(), () -> true);
        own.add(RequestOptions.pass(1));
        ask(own, "ada", "0");
        own.add(RequestOptions.pass(31));
        release(own, "ada", "");
        assertThat(new StepCodeFormatter(ClientLanguage.PYTHON).of(own.reports()))
                .isEqualTo("ticket.release_sync()\n# ada: True");
        assertThat(new StepCodeFormatter(ClientLanguage.JAVA).of(own.reports()))
                .isEqualTo("lock.close();\n// ada: LockException: LOST");
        release(own, "ada", "");
        assertThat(new StepCodeFormatter(ClientLanguage.RUST).of(own.reports()))
                .isEqualTo("// this client has no call for that");
    }

    @Test
    void aDelayedRequestChangesNothingUntilItIsDelivered() {
        ScenarioViewModel own = afterAcquire(Delivery.REQUEST_DELAYED);
        assertThat(answer(own)).isEqualTo("ada asks for printer. This message is delayed in the network.");
        assertThat(key(own).hasHolder()).isFalse();
        Message delayed = own.playhead().scene().delayed().getFirst();

        own.add(RequestOptions.drop(delayed));
        assertThat(answer(own)).isEqualTo("The delayed message “acquire printer” is lost.");
        own.back();
        own.add(RequestOptions.deliver(delayed));
        assertThat(key(own).holder()).isEqualTo("ada");
    }

    @Test
    void aLostReplyLeavesAHolderWhoDoesNotKnowIt() {
        ScenarioViewModel own = afterAcquire(Delivery.REPLY_LOST);

        assertThat(answer(own)).endsWith("The server gives printer to ada with token 1. This message is lost.");
        assertThat(key(own).holder()).isEqualTo("ada");
        assertThat(own.playhead().scene().clients().getFirst().grants()).isEmpty();
    }

    @Test
    void theQuizSkipsARequestThatDoesNotReachTheServer() {
        ScenarioViewModel own = afterAcquire(Delivery.REQUEST_LOST);
        own.predict(true);
        own.add(own.reports().getFirst().step());

        assertThat(own.reports()).hasSize(2);
    }

    private static ScenarioViewModel afterAcquire(Delivery delivery) {
        ScenarioViewModel own = new ScenarioViewModel(Scenario.open(), () -> true);
        own.add(new RequestOptions("printer", "0", "30", "", delivery).step(Move.Kind.ACQUIRE.by("ada"), 0));
        return own;
    }

    private static String answer(ScenarioViewModel model) {
        return new MatrixFormatter().answer(model.reports().getLast());
    }

    private static ScenarioKey key(ScenarioViewModel model) {
        return model.playhead().scene().keys().getFirst();
    }

    private static void ask(ScenarioViewModel model, String actor, String waitSeconds) {
        model.add(new RequestOptions("printer", waitSeconds, "30", "", Delivery.NORMAL)
                .step(Move.Kind.ACQUIRE.by(actor), 0));
    }

    private static void release(ScenarioViewModel model, String actor, String token) {
        model.add(
                new RequestOptions("printer", "0", "30", token, Delivery.NORMAL).step(Move.Kind.RELEASE.by(actor), 0));
    }
}
