package io.ticketing.app.operations.state;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static io.ticketing.app.operations.testing.Observed.ownedBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.RequestStatus.NextHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReducerTest {
    private static final long OWNER = -7;
    private static final Target TARGET = Target.at(new HostPort("db7", 5225));

    private final Reducer reducer = new Reducer(() -> 0);
    private ConsoleState state = ConsoleState.EMPTY;
    private Changes changes = Changes.NONE;

    @Test
    void signalsOfAServerThatWasLeftAreIgnored() {
        reduce(new Action.TargetChosen(TARGET, false));
        reduce(new Action.TargetLeft());
        observe(new Signal.Snapshot(List.of(held("a", 1, SECOND)), 1, 0));

        assertThat(state.link()).isEqualTo(new Link.None());
        assertThat(changes.keys()).isEmpty();
    }

    @Test
    void aLostLinkHasAReasonAndRetryTimeAndRecoversWithASnapshot() {
        connect();
        observe(new Signal.Lost(TARGET.observer(), Problem.verbatim("cable cut"), 99));
        assertThat(state.link()).isEqualTo(new Link.Lost(Problem.verbatim("cable cut"), 99));

        observe(new Signal.Snapshot(List.of(held("a", 1, SECOND)), 1, 5));
        assertThat(state.link()).isEqualTo(new Link.Live());
        assertThat(changes.replaceAll()).isTrue();
    }

    @Test
    void aSilentLinkIsNotLiveUntilAMessageArrives() {
        connect();
        observe(new Signal.Silent(7));
        assertThat(state.link().isLive()).isFalse();
        observe(new Signal.Heard());
        assertThat(state.link().isLive()).isTrue();
    }

    @Test
    void aReleaseShowsTheNextHolderThatTheServerReports() {
        connect(held("k", 5, SECOND));
        start(RequestEntry.Kind.FORCE_RELEASE, 5);
        end(new RequestStatus.Released(new NextHolder.NotYetKnown()));
        delta(held("k", 5, SECOND));
        assertThat(status()).isEqualTo(new RequestStatus.Released(new NextHolder.NotYetKnown()));

        delta(held("k", 6, SECOND));
        assertThat(status()).isEqualTo(new RequestStatus.Released(new NextHolder.HeldBy(6_000, 6, "10.0.3.6:4000")));
    }

    @Test
    void aReleasedKeyThatVanishesHasNoNextHolder() {
        connect(held("k", 5, SECOND));
        start(RequestEntry.Kind.RELEASE, 5);
        end(new RequestStatus.Released(new NextHolder.NotYetKnown()));
        gone("k");

        assertThat(status()).isEqualTo(new RequestStatus.Released(new NextHolder.Nobody()));
    }

    @Test
    void aLostReplyStaysUnknownUntilTheStateShowsThatTheLockIsOurs() {
        connect();
        start(RequestEntry.Kind.ACQUIRE, 0);
        end(new RequestStatus.Unknown(Problem.verbatim("cut")));
        delta(held("other", 1, SECOND));
        assertThat(status()).isEqualTo(new RequestStatus.Unknown(Problem.verbatim("cut")));

        delta(ownedBy(OWNER, held("k", 9, 60 * SECOND)));
        assertThat(status()).isEqualTo(new RequestStatus.Granted(9, true));
        assertThat(state.ourTokens()).containsExactly(9L);
    }

    @Test
    void aLockOfOursThatSomebodyElseHoldsIsNoLongerOurs() {
        connect();
        start(RequestEntry.Kind.ACQUIRE, 0);
        end(new RequestStatus.Granted(9, true));
        delta(ownedBy(OWNER, held("k", 9, 60 * SECOND)));
        assertThat(state.ourTokens()).containsExactly(9L);

        delta(held("k", 10, 60 * SECOND));
        assertThat(state.ourTokens()).isEmpty();
    }

    private void connect(ReportedKey... keys) {
        reduce(new Action.TargetChosen(TARGET, false));
        observe(new Signal.Snapshot(List.of(keys), keys.length, 0));
    }

    private void start(RequestEntry.Kind kind, long token) {
        RequestEntry entry = kind == RequestEntry.Kind.ACQUIRE
                ? RequestEntry.acquire(1, Key.of("k"), 0, 30, OWNER, 0)
                : RequestEntry.release(1, kind, Key.of("k"), token, "", 0);
        reduce(new Action.RequestStarted(entry));
    }

    private void end(RequestStatus status) {
        reduce(new Action.RequestEnded(1, status, 3));
    }

    private RequestStatus status() {
        return state.requests().getFirst().status();
    }

    private void delta(ReportedKey key) {
        observe(new Signal.Delta(List.of(key), List.of(), 1, 1, 0));
    }

    private void gone(String key) {
        observe(new Signal.Delta(List.of(), List.of(Key.of(key)), 0, 1, 0));
    }

    private void observe(Signal signal) {
        reduce(new Action.Observed(TARGET, signal));
    }

    private void reduce(Action action) {
        Reducer.Step step = reducer.reduce(state, action);
        state = step.state();
        changes = step.changes();
    }
}
