package io.ticketing.app.operations.state;

import static io.ticketing.app.operations.state.ClusterObservations.cluster;
import static io.ticketing.app.operations.state.ClusterObservations.connected;
import static io.ticketing.app.operations.state.ClusterObservations.figures;
import static io.ticketing.app.operations.state.ClusterObservations.leads;
import static io.ticketing.app.operations.state.ClusterObservations.observer;
import static io.ticketing.app.operations.state.ClusterObservations.statisticsSignal;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Role;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WaitContinuityTest {
    private static final long FIRST_ASKED = 110 * SECOND;
    private static final String KEY = "invoice:7";

    /** The address that {@link Observed#waiter} uses. */
    private static final String ADDRESS = "10.0.5.2:5000";

    private long now = 100 * SECOND;
    private final Store store = Store.onCallingThread(() -> now);
    private final WaitContinuity continuity = new WaitContinuity();
    private final KeyMirror shown = new KeyMirror();
    private final EventScript script = new EventScript(now);

    @BeforeEach
    void aClientHasWaitedForAMinute() {
        var _ = store.listen((state, changes) -> shown.apply(continuity.correct(state, changes)));
        store.dispatch(new Action.TargetChosen(cluster(), false));
        deliver(connected(0));
        lead(5);
        deliver(new Signal.Snapshot(List.of(), 0, now));
        now = FIRST_ASKED;
        queue(7, ADDRESS);
        now += 60 * SECOND;
        lead(5);
    }

    @Test
    void theQueueStaysAsItWasWhileThereIsNoLeader() {
        stepDown();

        assertThat(key().waiters()).isEqualTo(1);
        assertThat(key().oldestWaiterSinceNanos()).isEqualTo(FIRST_ASKED);

        lead(6);
        assertThat(key().waiters()).as("the new leader knows better").isZero();
    }

    @Test
    void aQueueThatEmptiedLongBeforeTheOutageIsNotBroughtBack() {
        show();
        now += 5 * SECOND;
        lead(5);
        stepDown();

        assertThat(key().waiters()).isZero();
    }

    @Test
    void aClientThatAsksAgainHasWaitedSinceItsFirstRequestOverSeveralFailovers() {
        for (long term = 6; term < 9; term++) {
            stepDown();
            lead(term);
            queue(7, ADDRESS);

            assertThat(key().oldestWaiterSinceNanos()).isEqualTo(FIRST_ASKED);
            assertThat(key().queue().getFirst().queuedNanos()).isEqualTo(FIRST_ASKED);
        }
    }

    @Test
    void anotherOwnerOrAnotherHostBeginsAWaitOfItsOwn() {
        stepDown();
        lead(6);

        queue(8, ADDRESS);
        assertThat(key().oldestWaiterSinceNanos()).isEqualTo(now);
        queue(7, "10.0.5.3:5000");
        assertThat(key().oldestWaiterSinceNanos()).isEqualTo(now);
        assertThat(continuity.mayWaitLonger(Key.of(KEY))).isFalse();
    }

    @Test
    void aClientThatAsksLongAfterTheOutageBeginsANewWait() {
        stepDown();
        lead(6);
        now += 45 * SECOND;
        queue(7, ADDRESS);

        assertThat(key().oldestWaiterSinceNanos()).isEqualTo(now);
    }

    @Test
    void whenTheResumedWaitEndsTheNextOneIsTheLongest() {
        stepDown();
        lead(6);
        queue(7, ADDRESS);
        script.now = now;
        deliver(new Signal.Events(script.from(ADDRESS).timedOut(7, 1, KEY).take(), 0));
        show(Observed.waiter(8, now));

        assertThat(key().oldestWaiterSinceNanos()).isEqualTo(now);
    }

    private void stepDown() {
        show();
        deliver(statisticsSignal(
                figures(Role.ROLE_CANDIDATE, -1, store.state().facts().figures().getTerm(), 10), now));
        now += 7 * SECOND;
    }

    private void lead(long term) {
        deliver(statisticsSignal(leads(0, term, 10), now));
    }

    private void queue(long owner, String address) {
        script.now = now;
        show(Observed.waiter(owner, now));
        deliver(new Signal.Events(script.from(address).queued(owner, KEY).take(), 0));
    }

    private void show(ObservedWaiter... queue) {
        deliver(new Signal.Delta(List.of(Observed.held(KEY, 5, 900 * SECOND, List.of(queue))), List.of(), 1, 1, now));
    }

    private void deliver(Signal signal) {
        store.dispatch(new Action.Observed(cluster(), observer(0), signal));
    }

    private ReportedKey key() {
        return Objects.requireNonNull(shown.all().get(Key.of(KEY)));
    }
}
