package io.ticketing.app.operations.state;

import static io.ticketing.app.operations.state.Observations.ended;
import static io.ticketing.app.operations.state.Observations.eventsSignal;
import static io.ticketing.app.operations.state.Observations.gone;
import static io.ticketing.app.operations.state.Observations.granted;
import static io.ticketing.app.operations.state.Observations.held;
import static io.ticketing.app.operations.state.Observations.notCurrent;
import static io.ticketing.app.operations.state.Observations.releasedEvent;
import static io.ticketing.app.operations.state.Observations.shows;
import static io.ticketing.app.operations.state.Observations.snapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.RequestEntry.Kind;
import io.ticketing.app.operations.state.RequestStatus.NextHolder;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the status that the console shows for its own requests, for each order in which the reply, the key state and
 * the events can arrive, and for lost replies.
 */
class RequestOutcomesTest {
    private static final Key KEY = Key.of("order:2026-1042");
    private static final Key OTHER = Key.of("stock:A");
    private static final Target TARGET = Target.at(new HostPort("10.0.3.1", 5225));
    private static final long STARTED = 100;
    private static final long OWNER = -7;

    private final Reducer reducer = new Reducer(() -> 0);
    private ConsoleState state = ConsoleState.EMPTY;

    @BeforeEach
    void connected() {
        choose(TARGET);
    }

    private void choose(Target target) {
        act(new Action.TargetChosen(target, false));
    }

    private void act(Action action) {
        state = reducer.reduce(state, action).state();
    }

    private void observe(Signal signal) {
        act(new Action.Observed(TARGET, signal));
    }

    private void acquire() {
        act(new Action.RequestStarted(RequestEntry.acquire(1, KEY, 10, 30, OWNER, STARTED)));
    }

    private void release(Kind kind, long token) {
        act(new Action.RequestStarted(RequestEntry.release(2, kind, KEY, token, "", STARTED)));
    }

    private void reply(long id, RequestStatus status) {
        act(new Action.RequestEnded(id, status, 200));
    }

    private RequestStatus statusOf(long id) {
        return state.requests().stream()
                .filter(entry -> entry.id() == id)
                .findFirst()
                .orElseThrow()
                .status();
    }

    private static RequestStatus lost() {
        return new RequestStatus.Unknown(Problem.verbatim("The connection was lost."));
    }

    private static RequestStatus released(NextHolder holder) {
        return new RequestStatus.Released(holder);
    }

    private static NextHolder by(long owner, long token, String address) {
        return new NextHolder.HeldBy(owner, token, address);
    }

    private static NextHolder notYetKnown() {
        return new NextHolder.NotYetKnown();
    }

    @Test
    void aGrantIsNotTakenBackByNewsOfAnotherKey() {
        acquire();
        reply(1, new RequestStatus.Granted(5, true));
        observe(shows(held(OTHER, 4, 1, "10.0.3.7:1")));
        assertThat(statusOf(1)).isEqualTo(new RequestStatus.Granted(5, true));
    }

    @Test
    void aGrantIsNotTakenBackByStateOlderThanItself() {
        acquire();
        reply(1, new RequestStatus.Granted(5, true));
        observe(shows(held(KEY, 4, 1, "10.0.3.7:1")));
        assertThat(statusOf(1)).isEqualTo(new RequestStatus.Granted(5, true));
    }

    @Test
    void aKeyThatWentBeforeTheGrantIsShownHeldAgainOnceTheStateHasCaughtUp() {
        acquire();
        reply(1, new RequestStatus.Granted(5, true));
        observe(gone(KEY));
        observe(shows(held(KEY, 5, OWNER, "10.0.3.2:1")));
        assertThat(statusOf(1)).isEqualTo(new RequestStatus.Granted(5, true));
        assertThat(state.ourTokens()).containsExactly(5L);
    }

    @Test
    void aGrantEndsWhenTheServerShowsANewerHolder() {
        acquire();
        reply(1, new RequestStatus.Granted(5, true));
        observe(shows(held(KEY, 6, 1, "10.0.3.7:1")));
        assertThat(statusOf(1)).isEqualTo(new RequestStatus.Granted(5, false));
        assertThat(state.ourTokens()).isEmpty();
    }

    @Test
    void tokensAreComparedUnsigned() {
        acquire();
        reply(1, new RequestStatus.Granted(Long.MAX_VALUE, true));
        observe(shows(held(KEY, Long.MIN_VALUE, 1, "10.0.3.7:1")));
        assertThat(statusOf(1)).isEqualTo(new RequestStatus.Granted(Long.MAX_VALUE, false));
    }

    @Test
    void aGrantEndsWithTheEventOfItsExpiry() {
        acquire();
        reply(1, new RequestStatus.Granted(5, true));
        observe(eventsSignal(ended(ObservedEvent.Kind.EXPIRED, KEY, 5, OWNER, 900)));
        assertThat(statusOf(1)).isEqualTo(new RequestStatus.Granted(5, false));
    }

    @Test
    void aGrantEndsWithOurOwnReleaseEvenIfNothingIsObserved() {
        acquire();
        reply(1, new RequestStatus.Granted(5, true));
        release(Kind.RELEASE, 5);
        reply(2, released(notYetKnown()));
        assertThat(statusOf(1)).isEqualTo(new RequestStatus.Granted(5, false));
    }

    @Test
    void aLostReplyWithoutEvidenceStaysUnknown() {
        acquire();
        reply(1, lost());
        observe(shows(held(KEY, 9, 1, "10.0.3.7:1")));
        assertThat(statusOf(1)).isEqualTo(lost());
    }

    @Test
    void aLostGrantIsFoundInTheState() {
        acquire();
        reply(1, lost());
        observe(snapshot(Observations.state(
                KEY,
                new io.ticketing.observer.ObservedHolder(
                        8,
                        OWNER,
                        1,
                        "10.0.3.2:1",
                        30_000,
                        30_000_000_150L,
                        150,
                        io.ticketing.protocol.WireVersion.V0_3),
                java.util.List.of())));
        assertThat(statusOf(1)).isEqualTo(new RequestStatus.Granted(8, true));
    }

    @Test
    void anEventBeforeTheLostReplyDeterminesTheOutcome() {
        acquire();
        observe(eventsSignal(granted(KEY, 8, 0, OWNER, 150)));
        assertThat(statusOf(1)).isEqualTo(new RequestStatus.Running());
        reply(1, lost());
        assertThat(statusOf(1)).isEqualTo(new RequestStatus.Granted(8, true));
    }

    @Test
    void aLostTimeOutIsFoundInTheEvents() {
        acquire();
        reply(1, lost());
        observe(eventsSignal(ended(ObservedEvent.Kind.TIMED_OUT, KEY, 0, OWNER, 150)));
        assertThat(statusOf(1)).isEqualTo(new RequestStatus.TimedOut());
    }

    @Test
    void aGrantThatCouldNotBeDeliveredNeverArrived() {
        acquire();
        observe(eventsSignal(
                granted(KEY, 8, 0, OWNER, 150), ended(ObservedEvent.Kind.GRANT_RETURNED, KEY, 8, OWNER, 160)));
        reply(1, lost());
        assertThat(statusOf(1)).isEqualTo(new RequestStatus.Unreceived(8));
    }

    @Test
    void anOlderEventWithTheSameOwnerIsOfAnEarlierRequest() {
        acquire();
        observe(eventsSignal(granted(KEY, 8, 0, OWNER, STARTED - 1)));
        reply(1, lost());
        assertThat(statusOf(1)).isEqualTo(lost());
    }

    @Test
    void aForceReleaseShowsTheNextHolderFromTheEvents() {
        observe(shows(held(KEY, 5, 1, "10.0.3.7:1")));
        release(Kind.FORCE_RELEASE, 5);
        reply(2, released(notYetKnown()));
        assertThat(statusOf(2)).isEqualTo(released(notYetKnown()));
        observe(eventsSignal(releasedEvent(KEY, 5, MatrixRow.R1), granted(KEY, 6, 5, 77, 250)));
        assertThat(statusOf(2)).isEqualTo(released(by(77, 6, "10.0.3.8:40000")));
    }

    @Test
    void aForceReleaseShowsTheNextHolderFromTheKeyState() {
        observe(shows(held(KEY, 5, 1, "10.0.3.7:1")));
        release(Kind.FORCE_RELEASE, 5);
        reply(2, released(notYetKnown()));
        observe(shows(held(KEY, 6, 77, "10.0.3.8:1")));
        assertThat(statusOf(2)).isEqualTo(released(by(77, 6, "10.0.3.8:1")));
    }

    @Test
    void eventsCorrectAStateThatLeftAStepOut() {
        observe(shows(held(KEY, 5, 1, "10.0.3.7:1")));
        release(Kind.FORCE_RELEASE, 5);
        reply(2, released(notYetKnown()));
        observe(shows(held(KEY, 7, 78, "10.0.3.9:1")));
        observe(eventsSignal(
                releasedEvent(KEY, 5, MatrixRow.R1), granted(KEY, 6, 5, 77, 250), granted(KEY, 7, 6, 78, 260)));
        assertThat(statusOf(2)).isEqualTo(released(by(77, 6, "10.0.3.8:40000")));
    }

    @Test
    void aReleaseWithoutWaitersLeavesTheKeyFree() {
        observe(shows(held(KEY, 5, 1, "10.0.3.7:1")));
        release(Kind.FORCE_RELEASE, 5);
        observe(eventsSignal(releasedEvent(KEY, 5, MatrixRow.R2)));
        reply(2, released(notYetKnown()));
        assertThat(statusOf(2)).isEqualTo(released(new NextHolder.Nobody()));
    }

    @Test
    void aReleasedKeyIsNotAssumedFreeBeforeTheServerReportsIt() {
        release(Kind.RELEASE, 5);
        reply(2, released(notYetKnown()));
        observe(shows(held(OTHER, 4, 1, "10.0.3.7:1")));
        assertThat(statusOf(2)).isEqualTo(released(notYetKnown()));
    }

    @Test
    void notCurrentShowsAKnownHolderAtOnce() {
        observe(shows(held(KEY, 6, 77, "10.0.3.8:1")));
        release(Kind.FORCE_RELEASE, 5);
        reply(2, new RequestStatus.NotCurrent(notYetKnown()));
        assertThat(statusOf(2)).isEqualTo(new RequestStatus.NotCurrent(by(77, 6, "10.0.3.8:1")));
    }

    @Test
    void notCurrentWaitsForTheStateWhileItStillShowsTheOldHolder() {
        observe(shows(held(KEY, 5, 1, "10.0.3.7:1")));
        release(Kind.FORCE_RELEASE, 5);
        reply(2, new RequestStatus.NotCurrent(notYetKnown()));
        assertThat(statusOf(2)).isEqualTo(new RequestStatus.NotCurrent(notYetKnown()));
        observe(shows(held(KEY, 6, 77, "10.0.3.8:1")));
        assertThat(statusOf(2)).isEqualTo(new RequestStatus.NotCurrent(by(77, 6, "10.0.3.8:1")));
    }

    @Test
    void notCurrentForAnUnregisteredKeyShowsNoHolder() {
        release(Kind.RELEASE, 5);
        reply(2, new RequestStatus.NotCurrent(notYetKnown()));
        observe(eventsSignal(notCurrent(KEY, 5, 0)));
        assertThat(statusOf(2)).isEqualTo(new RequestStatus.NotCurrent(new NextHolder.Nobody()));
    }

    @Test
    void notCurrentShowsTheCurrentHolderNotAnEarlierSuccessor() {
        release(Kind.FORCE_RELEASE, 5);
        observe(eventsSignal(releasedEvent(KEY, 5, MatrixRow.R2)));
        observe(shows(held(KEY, 6, 77, "10.0.3.8:1")));
        observe(eventsSignal(granted(KEY, 6, 0, 77, 150), notCurrent(KEY, 5, 6)));
        reply(2, new RequestStatus.NotCurrent(notYetKnown()));
        assertThat(statusOf(2)).isEqualTo(new RequestStatus.NotCurrent(by(77, 6, "10.0.3.8:1")));
    }

    @Test
    void theOldHoldersRefusedReleaseDoesNotChangeOurOutcome() {
        observe(shows(held(KEY, 5, 1, "10.0.3.7:1")));
        release(Kind.FORCE_RELEASE, 5);
        reply(2, released(notYetKnown()));
        observe(eventsSignal(releasedEvent(KEY, 5, MatrixRow.R2), notCurrent(KEY, 5, 0)));
        assertThat(statusOf(2)).isEqualTo(released(new NextHolder.Nobody()));
    }

    @Test
    void aLostReleaseNeverClaimsThatItWasOurRequestThatReleased() {
        observe(shows(held(KEY, 5, 1, "10.0.3.7:1")));
        release(Kind.FORCE_RELEASE, 5);
        reply(2, lost());
        assertThat(statusOf(2)).isEqualTo(lost());
        observe(shows(held(KEY, 6, 77, "10.0.3.8:1")));
        assertThat(statusOf(2)).isEqualTo(new RequestStatus.NoLongerHeld(by(77, 6, "10.0.3.8:1")));
    }

    @Test
    void aLostReleaseStaysUnknownWhileTheTokenIsStillCurrent() {
        release(Kind.RELEASE, 5);
        reply(2, lost());
        observe(shows(held(KEY, 5, 1, "10.0.3.7:1")));
        assertThat(statusOf(2)).isEqualTo(lost());
    }

    @Test
    void aServerStartedAnewHasForgottenOurLocks() {
        observe(welcome("first"));
        acquire();
        reply(1, new RequestStatus.Granted(5, true));
        observe(shows(held(KEY, 5, OWNER, "10.0.3.2:1")));
        observe(welcome("second"));
        assertThat(statusOf(1)).isEqualTo(new RequestStatus.Granted(5, false));
    }

    @Test
    void locksOnAPersistentServerCountAsHeldUntilItsKeysShowOtherwise() {
        observe(welcome("first"));
        acquire();
        reply(1, new RequestStatus.Granted(5, true));
        observe(shows(held(KEY, 5, OWNER, "10.0.3.2:1")));

        observe(new Signal.Connected(
                TARGET.observer(),
                Welcome.newBuilder().setServerId("second").setKeepsLocks(true).build()));
        assertThat(statusOf(1)).isEqualTo(new RequestStatus.Granted(5, true));

        observe(snapshot());
        assertThat(statusOf(1)).isEqualTo(new RequestStatus.Granted(5, false));
    }

    @Test
    void reconnectingToTheSameProcessKeepsOurLocks() {
        observe(welcome("first"));
        acquire();
        reply(1, new RequestStatus.Granted(5, true));
        observe(welcome("first"));
        assertThat(statusOf(1)).isEqualTo(new RequestStatus.Granted(5, true));
    }

    private static Signal welcome(String serverId) {
        return new Signal.Connected(
                TARGET.observer(), Welcome.newBuilder().setServerId(serverId).build());
    }

    @Test
    void aRequestRunningAtDisconnectStaysUnknownOnTheNextServer() {
        acquire();
        Target next = Target.at(new HostPort("10.0.9.9", 5225));
        choose(next);
        reply(1, new RequestStatus.Granted(5, true));
        act(new Action.Observed(next, eventsSignal(granted(KEY, 5, 0, OWNER, 150))));
        assertThat(statusOf(1)).isEqualTo(new RequestStatus.Left());
    }

    @Test
    void connectingToTheSameServerAgainKeepsOurLocks() {
        acquire();
        reply(1, new RequestStatus.Granted(5, true));
        choose(TARGET);
        assertThat(state.ourTokens()).containsExactly(5L);
    }

    @Test
    void anotherServerBeginsWithAnEmptyList() {
        acquire();
        reply(1, new RequestStatus.Granted(5, true));
        choose(Target.at(new HostPort("10.0.9.9", 5225)));
        assertThat(state.requests()).isEmpty();
    }

    @Test
    void disconnectingDoesNotChangeTheStatusOfGrantedLocks() {
        acquire();
        reply(1, new RequestStatus.Granted(5, true));
        act(new Action.TargetLeft());
        assertThat(statusOf(1)).isEqualTo(new RequestStatus.Granted(5, true));
    }

    @Test
    void theListIsBounded() {
        for (int id = 0; id < 1_000; id++) {
            act(new Action.RequestStarted(RequestEntry.acquire(id, KEY, 0, 1, id, 0)));
        }
        assertThat(state.requests()).hasSize(200);
        assertThat(state.requests().getFirst().id()).isEqualTo(999);
    }
}
