package io.ticketing.app.operations.analysis;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AnalysisTest {
    private static final Target SERVER = Target.at(new HostPort("10.0.0.1", 5225));

    private long now = 1_000 * SECOND;
    private final AnalysisRequest queries = new AnalysisRequest();
    private final Analysis insights = new Analysis(queries, _ -> 0);
    private final Store store = Store.onCallingThread(() -> now);

    @BeforeEach
    void begin() {
        queries.query(query -> query.withFocus(new Subject.OfKey(Key.of("k"))));
        store.listen((state, changes) -> insights.accept(state, changes, now));
        store.dispatch(new Action.TargetChosen(SERVER, false));
    }

    /** As in a live console, a hold that ended during the outage is reported only after the connection is back. */
    @Test
    void nothingIsShownAsEndedWhileTheServerIsUnreachable() {
        receive(new Signal.Events(new EventScript(now).granted(1, 5, "k").take(), 0));
        receive(new Signal.Snapshot(List.of(), 0, now));
        pass(1);
        receive(new Signal.Lost(SERVER.observer(), Problem.verbatim("gone"), now));
        pass(20);
        assertThat(outcomes()).containsExactly(LockSpan.SpanOutcome.LASTS);

        receive(new Signal.Snapshot(List.of(), 0, now));
        pass(5);
        assertThat(outcomes()).containsExactly(LockSpan.SpanOutcome.NOT_SEEN);
    }

    @Test
    void aTimeWithoutHistoryIsUnknownInTheChartsAndNoHoldLastsThroughIt() {
        long stopped = now;
        receive(new Signal.Snapshot(List.of(), 0, now));
        receive(new Signal.Events(new EventScript(now).granted(1, 5, "k").take(), 0));
        now += SECOND;
        receive(new Signal.Lost(SERVER.observer(), Link.NO_HISTORY, now));
        now += 90 * SECOND;
        receive(new Signal.Snapshot(List.of(), 0, now));
        pass(1);

        Series held = insights.insight().activity().held();
        assertThat(held.values().get((int) ((stopped + 45 * SECOND - held.fromNanos()) / held.slotNanos())))
                .isNaN();
        assertThat(outcomes()).containsExactly(LockSpan.SpanOutcome.NOT_SEEN);
    }

    @Test
    void aHistoryOfOnlyContendedKeysChartsTheServersCountAlsoForTheTimeBefore() {
        receive(new Signal.Snapshot(List.of(Observed.held("k", 5, now + 60 * SECOND)), 1, now));
        reportHeld(1, 5);
        assertThat(insights.insight().leftOut().keys()).isZero();

        receive(new Signal.Delta(List.of(), List.of(Key.of("k")), 200_000, 1, now));
        reportHeld(200_000, 5);
        assertThat(insights.insight().leftOut().keys()).isEqualTo(200_000);
        receive(new Signal.Delta(List.of(), List.of(), 150_000, 2, now));
        reportHeld(150_000, 5);

        receive(new Signal.Delta(List.of(), List.of(), 0, 2, now));
        reportHeld(0, 5);
        assertThat(insights.insight().leftOut().keys()).isZero();
        assertThat(insights.insight().activity().held().values()).endsWith(Double.NaN, 1.0, 200_000.0, 150_000.0, 0.0);
    }

    @Test
    void aHoldDoesNotEndBecauseTheHistoryOmitsItsKey() {
        receive(new Signal.Events(new EventScript(now).granted(1, 5, "k").take(), 0));
        receive(new Signal.Snapshot(List.of(), 200_000, now));
        pass(20);

        assertThat(outcomes()).containsExactly(LockSpan.SpanOutcome.LASTS);
    }

    private void reportHeld(int keys, int seconds) {
        for (int i = 0; i < seconds; i++) {
            receive(new Signal.Figures(NodeFigures.newBuilder().setHeld(keys).build(), now));
            pass(1);
        }
    }

    private void receive(Signal signal) {
        store.dispatch(new Action.Observed(SERVER, SERVER.observer(), signal));
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            now += SECOND;
            insights.refresh(now);
        }
    }

    private List<LockSpan.SpanOutcome> outcomes() {
        return insights.insight().timeline().spans().stream()
                .map(LockSpan::outcome)
                .toList();
    }
}
