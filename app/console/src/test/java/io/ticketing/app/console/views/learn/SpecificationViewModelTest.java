package io.ticketing.app.console.views.learn;

import static io.ticketing.app.operations.state.Observations.held;
import static io.ticketing.app.operations.state.Observations.snapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.views.learn.SpecificationViewModel.Source;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import io.ticketing.app.learn.lessons.statements.Move;
import io.ticketing.app.learn.lessons.statements.Statement;
import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.app.operations.action.ActorTokens;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.app.operations.state.Steps;
import io.ticketing.observer.ObservedEvent.Kind;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SpecificationViewModelTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Key KEY = Key.of("learn:printer");
    private static final Target TARGET = Target.at(new HostPort("10.0.3.1", 5225));

    private final Steps store = new Steps(() -> SECOND);
    private long nowNanos;
    private final List<Intent> sent = new ArrayList<>();
    private final Map<Key, ReportedKey> keys = new HashMap<>();
    private final LiveDemonstration live = new LiveDemonstration(new LiveServer(
            key -> Optional.ofNullable(keys.get(key)),
            _ -> {},
            sent::add,
            () -> "",
            () -> LearnTestEvents.OWNER,
            NameTable.EMPTY,
            () -> nowNanos));
    private final SpecificationViewModel model = new SpecificationViewModel(live, () -> true);

    private void finish() {
        while (model.hasPlannedMoves()) {
            model.elapse(SECOND);
        }
    }

    private ScenarioKey key() {
        return model.shown().playhead().scene().keys().getFirst();
    }

    @ParameterizedTest
    @EnumSource(MatrixRow.class)
    void eachRuleIsProvokedInTheSimulationFromWhereverAnotherHasLeftIt(MatrixRow rule) {
        for (Statement before : Statement.values()) {
            model.provoke(before);
            finish();
            model.provoke(Statement.of(rule));
            finish();

            assertThat(model.isExample()).isFalse();
            assertThat(model.explained()).as("after %s", before).contains(rule);
            model.restart();
        }
    }

    @Test
    void theRemarksAreProvokedWithTheActorsNames() {
        model.provoke(Statement.FIRST_WAITER);
        finish();
        assertThat(key().holder()).isEqualTo("ben");
        assertThat(key().waiters()).containsExactly("cem");

        model.provoke(Statement.SAME_OWNER);
        finish();
        assertThat(key().waiters()).containsExactly(key().holder());

        model.provoke(Statement.LATE_RELEASE);
        finish();
        assertThat(model.fired()).containsExactly(MatrixRow.R2);
        assertThat(model.exchanges().getFirst().before()).contains("expired");
    }

    @ParameterizedTest
    @EnumSource(Statement.class)
    void eachStatementHasAScenario(Statement statement) {
        assertThat(ScenarioFiles.names()).contains(statement.scenario());
    }

    @Test
    void aMoveByHandEndsThePlannedOnes() {
        model.provoke(Statement.A5);
        model.make(Move.Kind.TRY.by("dee"));
        finish();

        assertThat(model.fired()).containsExactly(MatrixRow.A3);
    }

    private void connect(Welcome.Builder welcome) {
        store.reduce(new Action.TargetChosen(TARGET, false));
        store.reduce(new Action.Observed(TARGET, new Signal.Connected(TARGET.observer(), welcome.build())));
        store.reduce(new Action.Observed(TARGET, snapshot()));
        report(false);
        model.sourceProperty().set(Source.SERVER);
    }

    private void report(boolean isNewServer, ReportedEvent... events) {
        live.accept(new Frame(store.state(), false, isNewServer, Map.of(), List.of(events), 0));
    }

    @Test
    void onAServerOnlyItsReportOfTheStagesKeyMarksARule() {
        connect(Welcome.newBuilder());
        model.provoke(Statement.A1);
        report(false, LearnTestEvents.event(Kind.RELEASED, MatrixRow.R2, 4, Key.of("other")));
        assertThat(sent).singleElement().isInstanceOf(Intent.ActorAcquire.class);
        assertThat(model.fired()).isEmpty();

        report(false, LearnTestEvents.event(Kind.BUSY, MatrixRow.A5, 0, KEY));

        assertThat(model.fired()).containsExactly(MatrixRow.A5);
        assertThat(live.story()).startsWith("ada asks for learn:printer.");
        assertThat(live.rules().count(MatrixRow.R2)).isEqualTo(1);
    }

    @Test
    void aDoubleClickProvokesARuleOnce() {
        connect(Welcome.newBuilder());

        model.provoke(Statement.A1);
        nowNanos += SECOND / 5;
        model.provoke(Statement.A1);

        assertThat(sent).hasSize(1);
    }

    @Test
    void aRuleIsNamedWhileTheActorsLeadUpToItAndARemarkAlsoAfterwards() {
        model.provoke(Statement.A2);
        assertThat(model.goal()).contains(Statement.A2);
        finish();
        assertThat(model.goal()).isEmpty();

        model.provoke(Statement.LATE_RELEASE);
        finish();
        assertThat(model.goal()).contains(Statement.LATE_RELEASE);
        model.make(Move.Kind.TRY.by("dee"));
        assertThat(model.goal()).isEmpty();
    }

    @Test
    void anEventFromBeforeTheConnectionMarksNoRule() {
        connect(Welcome.newBuilder());
        nowNanos = SECOND;
        report(true, LearnTestEvents.event(Kind.EXPIRED, MatrixRow.EXPIRY, 4, KEY));

        assertThat(model.fired()).isEmpty();
    }

    @Test
    void aPlanWaitsForTheServerAndIsDroppedIfThatStaysSilent() {
        connect(Welcome.newBuilder());
        model.provoke(Statement.R1);
        finish();

        assertThat(sent).hasSize(1);
    }

    @Test
    void whatAServerCannotShowIsSimulatedUntilTheTeacherGoesOn() {
        connect(Welcome.newBuilder());
        model.provoke(Statement.A5);
        assertThat(model.standIn()).contains("Simulated, because this server cannot show it on demand.");
        assertThat(model.sourceProperty().get()).isEqualTo(Source.SIMULATION);
        IntStream.range(0, 60).forEach(_ -> model.elapse(SECOND));
        assertThat(model.explained()).contains(MatrixRow.A5);
        assertThat(sent).isEmpty();

        model.provoke(Statement.R4);

        assertThat(model.isLive()).isTrue();
        assertThat(sent).containsExactly(new Intent.ActorRelease("ada", KEY, ActorTokens.MADE_UP));
    }

    @Test
    void aTakeoverIsTriedOnceMoreIfTheSweepCameFirst() {
        connect(Welcome.newBuilder());
        model.provoke(Statement.A2);
        while (model.hasPlannedMoves()) {
            report(false, LearnTestEvents.event(Kind.GRANTED, MatrixRow.A1, 5, KEY));
            model.elapse(SECOND);
        }

        assertThat(sent)
                .extracting(intent -> ((Intent.ActorAcquire) intent).actor())
                .containsExactly("ada", "ben", "ada", "ben");
    }

    @Test
    void aServerWithAShortQueueShowsThatItIsBusy() {
        Welcome.Builder welcome = Welcome.newBuilder();
        welcome.getLimitsBuilder().setWaitersPerKey(1);
        connect(welcome);
        model.provoke(Statement.A5);

        assertThat(model.isLive()).isTrue();
    }

    @Test
    void noPlanTouchesAKeyThatAnotherClientHolds() {
        connect(Welcome.newBuilder());
        keys.put(KEY, held(KEY, 5, 77, "10.0.3.9:4000"));
        assertThat(key().holder()).isEqualTo("10.0.3.9:4000");

        for (Statement statement : Statement.values()) {
            model.provoke(statement);
            assertThat(model.standIn()).isPresent();
        }
        assertThat(model.standIn().orElseThrow()).as("No other key would help.").contains("cannot show it");
        model.provoke(Statement.A1);
        assertThat(model.standIn().orElseThrow()).contains("another client uses learn:printer");
        assertThat(sent).isEmpty();
    }

    @Test
    void anActorForgetsItsTokenWhenAnotherProcessCouldGrantItAgain() {
        connect(Welcome.newBuilder());
        store.reduce(new Action.RequestStarted(
                RequestEntry.acquire(1, KEY, 0, 30, 9, 0).withOrigin(origin -> origin.asActor("ada"))));
        store.reduce(new Action.RequestEnded(1, new RequestStatus.Granted(5, false), SECOND));
        report(false);
        model.make(Move.Kind.RELEASE.by("ada"));
        report(true);
        model.make(Move.Kind.RELEASE.by("ada"));

        assertThat(sent)
                .containsExactly(
                        new Intent.ActorRelease("ada", KEY, 5),
                        new Intent.ActorRelease("ada", KEY, ActorTokens.MADE_UP));
    }
}
