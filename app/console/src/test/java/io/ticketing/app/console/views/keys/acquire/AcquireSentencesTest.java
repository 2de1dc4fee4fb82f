package io.ticketing.app.console.views.keys.acquire;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static io.ticketing.app.operations.testing.Observed.waiter;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.testing.ConsoleFixture;
import io.ticketing.app.console.views.actions.requests.AcquireForm;
import io.ticketing.app.console.views.actions.requests.ReleaseForm;
import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.console.views.keys.own.OwnRequests;
import io.ticketing.app.console.views.keys.own.OwnStates;
import io.ticketing.app.operations.action.story.Ordinals;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.app.operations.state.Steps;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.client.ConnectionState;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the console says before an acquire is sent, and while it waits or holds its key. */
class AcquireSentencesTest {
    private final Steps steps = new Steps(() -> SECOND);
    private final KeysViewModel keys =
            new KeysViewModel(WindowClocks.live(() -> SECOND), NameTable.EMPTY, Runnable::run, Runnable::run);
    private long now;
    private final OwnRequests own =
            new OwnRequests(keys, NameTable.EMPTY, () -> new ClockMapping(now, 0), _ -> {}, () -> 8);

    @BeforeEach
    void connect() {
        reduce(new Action.TargetChosen(ConsoleFixture.TARGET, false));
        reduce(new Action.ClientChanged(
                ConsoleFixture.TARGET,
                new ConnectionState.Connected(ConsoleFixture.TARGET.client(), WireVersion.V0_3, 0)));
        Welcome.Builder welcome = Welcome.newBuilder().setServerId("one");
        welcome.getLimitsBuilder().setWaitersPerKey(20);
        observe(new Signal.Connected(ConsoleFixture.TARGET.observer(), welcome.build()));
        show(withWaiters(12));
    }

    private static ReportedKey withWaiters(int count) {
        return held(
                "job",
                12,
                30 * SECOND,
                IntStream.rangeClosed(1, count)
                        .mapToObj(place -> waiter(100 + place, 0))
                        .toList());
    }

    private void reduce(Action action) {
        steps.reduce(action);
        keys.accept(Frame.unchanged(steps.state()));
    }

    private void observe(Signal signal) {
        reduce(new Action.Observed(ConsoleFixture.TARGET, signal));
    }

    private void show(ReportedKey key) {
        observe(new Signal.Snapshot(List.of(key), 1, SECOND));
        keys.accept(new Frame(steps.state(), true, false, Map.of(key.key(), Optional.of(key)), List.of(), 0));
    }

    private String forecast(String key, String wait) {
        return new RequestForecast(keys, NameTable.EMPTY, () -> SECOND)
                .of(new AcquireForm(key, wait, "30", ""), Optional.empty());
    }

    private void ask(long owner) {
        reduce(new Action.RequestStarted(RequestEntry.acquire(1, Key.of("job"), 10, 30, owner, -100 * SECOND)));
    }

    private String standingAt(int second) {
        now = second * SECOND;
        return OwnStates.first(own);
    }

    @ParameterizedTest
    @CsvSource({
        "'', 10, Type a key",
        "other, 0, The key is free",
        "job, 10, 12 are waiting. You would be 13th.",
        "job, 0, would be refused at once",
        "job:*, 10, This is a pattern",
        "job other, 10, one key at a time"
    })
    void theForecastFollowsWhatIsTyped(String key, String wait, String expected) {
        assertThat(forecast(key, wait)).contains(expected);
    }

    @Test
    void noKeyIsPromisedDuringTheWaitAfterACrash() {
        observe(new Signal.Figures(
                NodeFigures.newBuilder().setGraceMillis(41_500).build(), SECOND));

        assertThat(forecast("other", "0")).contains("grants nothing for another 42", "refused at once");
        assertThat(forecast("job", "10")).contains("grants nothing", "You would be 13th.");
    }

    @Test
    void theForecastFollowsTheServer() {
        reduce(new Action.ClientChanged(
                ConsoleFixture.TARGET,
                new ConnectionState.Connected(ConsoleFixture.TARGET.client(), WireVersion.V0_4, 0)));
        assertThat(forecast("job", "256")).contains("at most 4 min 15 s");
        show(withWaiters(20));
        assertThat(forecast("job", "10")).contains("The queue is full");
        show(Observed.inSet(withWaiters(0), "job", "other"));
        assertThat(forecast("job", "10")).endsWith("together with 1 other key. You would be 1st.");
        show(Observed.expired(withWaiters(0)));
        assertThat(forecast("job", "0")).contains("lease has ended");
        observe(new Signal.Silent(SECOND));
        assertThat(forecast("other", "10")).contains("no live data");
    }

    @Test
    void noGrantIsPredictedWhileNothingCanBeSent() {
        assertThat(forecast("other", "x")).startsWith("Correct the marked field");
        reduce(new Action.ClientChanged(
                ConsoleFixture.TARGET, new ConnectionState.Connecting(ConsoleFixture.TARGET.client(), 3)));
        assertThat(forecast("other", "10")).contains("nothing can be sent");
    }

    @Test
    void aPlaceIsToldOnlyIfLiveDataShowsIt() {
        ask(113);
        assertThat(standingAt(1)).isEqualTo("Requested");
        show(withWaiters(0).withWaiters(15, 0, withWaiters(5).queue()));
        assertThat(standingAt(1)).isEqualTo("Waiting, 5+ ahead");
        show(withWaiters(15));
        assertThat(standingAt(1)).isEqualTo("Waiting, 13th");
        assertThat(forecast("job", "10")).contains("already waiting");
        observe(new Signal.Silent(SECOND));
        assertThat(standingAt(1)).isEqualTo("Requested / The console cannot see the queue now.");
    }

    @Test
    void aLockIsHeldUntilItsLeaseEnds() {
        ask(113);
        reduce(new Action.RequestEnded(1, new RequestStatus.Granted(12, true), SECOND));
        assertThat(standingAt(1)).isEqualTo("Held, 12 waiting / The key cannot be kept for longer while others wait.");
        assertThat(forecast("job", "10")).startsWith("You already hold");
        assertThat(standingAt(21)).startsWith("Ends soon");
        assertThat(standingAt(30)).startsWith("Lost / Stop the work. The lease ended at ");
        observe(new Signal.Silent(SECOND));
        assertThat(standingAt(1)).startsWith("Not confirmed");
        assertThat(standingAt(31)).startsWith("Lost");
    }

    @Test
    void anExpiredLockIsNotCalledYoursAlthoughTheServerStillReportsIt() {
        ask(113);
        reduce(new Action.RequestEnded(1, new RequestStatus.Granted(12, true), SECOND));
        RequestForecast forecast = new RequestForecast(keys, NameTable.EMPTY, () -> now);
        ReleaseForm release = new ReleaseForm("job", "12");
        assertThat(forecast.of(release, Optional.empty())).startsWith("This is your lock");

        now = 30 * SECOND;

        assertThat(forecast.of(release, Optional.empty())).contains("you no longer hold the key");
        assertThat(forecast.of(new AcquireForm("job", "10", "30", ""), Optional.empty()))
                .doesNotContain("You already hold");
    }

    @Test
    void anAcquireWithoutAReplyNeedsTheOperatorUntilItsLeaseWouldHaveEnded() {
        ask(777);
        reduce(new Action.RequestEnded(1, new RequestStatus.Unknown(AppProblem.of("unconnected")), SECOND));

        assertThat(standingAt(30)).startsWith("Outcome unknown / The key may be held in your name.");
        assertThat(standingAt(31)).isEqualTo("Outcome unknown");
    }

    @Test
    void aLeaseThatRanOutDuringAKeepDoesNotHideTheNewLock() {
        ask(113);
        reduce(new Action.RequestEnded(1, new RequestStatus.Granted(12, true), SECOND));
        RequestEntry old = steps.state().requests().getFirst();
        reduce(new Action.RequestStarted(RequestEntry.acquire(2, old.key(), 10, 600, 114, 29 * SECOND)
                .withOrigin(origin -> origin.replacing(old))));
        reduce(new Action.RequestEnded(2, new RequestStatus.Granted(13, true), 31 * SECOND));

        assertThat(standingAt(32)).startsWith("Held");
        assertThat(OwnStates.all(own)).containsExactly("Held", "Lost");
    }

    @Test
    void aCancelledRequestDoesNotOwnAnotherGrantToItsOwner() {
        ObservedHolder holder = withWaiters(0).holder();
        ask(holder.owner());
        reduce(new Action.RequestEnded(1, new RequestStatus.Cancelled(), holder.grantedNanos() + 1));
        assertThat(standingAt(1)).isEqualTo("Cancelled");
    }

    @Test
    void placesHaveTheirEnglishEndings() {
        assertThat(Stream.of(1, 2, 3, 4, 11, 21, 112).map(Ordinals::of))
                .containsExactly("1st", "2nd", "3rd", "4th", "11th", "21st", "112th");
    }
}
