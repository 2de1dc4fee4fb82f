package io.ticketing.app.operations.state;

import static io.ticketing.app.operations.state.Observations.ended;
import static io.ticketing.app.operations.state.Observations.eventsSignal;
import static io.ticketing.app.operations.state.Observations.granted;
import static io.ticketing.app.operations.state.Observations.held;
import static io.ticketing.app.operations.state.Observations.inherited;
import static io.ticketing.app.operations.state.Observations.releasedEvent;
import static io.ticketing.app.operations.state.Observations.shows;
import static io.ticketing.app.operations.state.Observations.snapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.ReleaseRisk;
import io.ticketing.app.operations.action.story.RequestStory;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the end of the operator's lock is told apart from its loss, in each order of replies and observations. */
class OwnLockTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Key KEY = Key.of("db:migrate");
    private static final Target TARGET = Target.at(new HostPort("10.0.3.1", 5225));
    private static final long OWNER = 0x7c0501001L;
    private static final String ADDRESS = "10.0.3.2:1";

    private final Steps steps = new Steps(() -> SECOND);

    @BeforeEach
    void connect() {
        steps.reduce(new Action.TargetChosen(TARGET, false));
        welcome(Welcome.newBuilder().setServerId("first"));
        observe(snapshot());
    }

    private void welcome(Welcome.Builder welcome) {
        observe(new Signal.Connected(TARGET.observer(), welcome.build()));
    }

    private void observe(Signal signal) {
        steps.reduce(new Action.Observed(TARGET, signal));
    }

    private void start(RequestEntry entry) {
        steps.reduce(new Action.RequestStarted(entry));
    }

    private void reply(long id, RequestStatus status) {
        steps.reduce(new Action.RequestEnded(id, status, SECOND));
    }

    private static RequestEntry acquire(long id) {
        return RequestEntry.acquire(id, KEY, 10, 30, OWNER + id - 1, 0);
    }

    private static RequestEntry release(long id) {
        return RequestEntry.release(id, RequestEntry.Kind.RELEASE, KEY, 5, "", 0);
    }

    private void take() {
        start(acquire(1));
        reply(1, new RequestStatus.Granted(5, true));
        observe(shows(held(KEY, 5, OWNER, ADDRESS)));
    }

    private RequestEntry lock() {
        return steps.state().requests().getLast();
    }

    private Optional<LockEnd.Cause> loss() {
        return lock().lossAt(SECOND).map(LockEnd::cause);
    }

    private void observeRelease() {
        observe(eventsSignal(releasedEvent(KEY, 5, MatrixRow.R2)));
    }

    @Test
    void aLeaseThatHasRunOutIsALossBeforeTheServerSaysSo() {
        take();

        assertThat(lock().isHeldAt(29 * SECOND)).isTrue();
        assertThat(lock().lossAt(30 * SECOND)).map(LockEnd::cause).contains(LockEnd.Cause.EXPIRED);
    }

    @Test
    void theEventNamesTheCauseOfALossThatTheKeysShowedFirst() {
        take();
        observe(shows(held(KEY, 6, 77, "10.0.3.8:1")));
        assertThat(loss()).contains(LockEnd.Cause.UNSEEN);

        observe(eventsSignal(releasedEvent(KEY, 5, MatrixRow.R1), granted(KEY, 6, 5, 77, 0)));

        assertThat(lock().lossAt(SECOND))
                .contains(new LockEnd(
                        LockEnd.Cause.RELEASED,
                        0,
                        "10.0.3.8:40000",
                        new RequestStatus.NextHolder.HeldBy(77, 6, "10.0.3.8:40000")));
    }

    @Test
    void keysThatLagBehindTheEventDoNotBringALockBack() {
        take();
        observeRelease();

        observe(shows(held(KEY, 5, OWNER, ADDRESS)));

        assertThat(lock().isHeld()).isFalse();
    }

    @Test
    void anOwnReleaseIsNoLossEvenIfItIsObservedBeforeItsReply() {
        take();
        start(release(2));

        observeRelease();

        assertThat(loss()).isEmpty();
    }

    @Test
    void aReleaseThatCameSecondDoesNotHideTheLoss() {
        take();
        start(release(2));
        observeRelease();

        reply(2, new RequestStatus.NotCurrent(new RequestStatus.NextHolder.NotYetKnown()));

        assertThat(loss()).contains(LockEnd.Cause.RELEASED);
    }

    @Test
    void aHandoverWhoseAcquireFailsAfterTheReleaseIsALoss() {
        take();
        start(acquire(2).withOrigin(origin -> origin.replacing(lock())));
        start(release(3).withOrigin(origin -> origin.replacing(lock())));
        observeRelease();
        assertThat(loss()).isEmpty();

        reply(2, new RequestStatus.Unknown(Problem.verbatim("The leader died.")));

        assertThat(loss()).contains(LockEnd.Cause.HANDOVER);
    }

    @Test
    void aSnapshotThatMayBeOlderThanTheGrantIsNoLoss() {
        start(acquire(1));
        reply(1, new RequestStatus.Granted(5, true));

        observe(snapshot());

        assertThat(lock().isHeldAt(SECOND)).isTrue();
    }

    @Test
    void aRestartedRelayThatDoesNotKnowTheLockIsNoLoss() {
        take();
        Welcome.Builder relay = Welcome.newBuilder().setServerId("second");
        relay.getRelayBuilder();

        welcome(relay);
        observe(snapshot());

        assertThat(lock().isHeldAt(SECOND)).isTrue();
    }

    @Test
    void aLossByARestartStaysWhenAStrangerGetsTheSameToken() {
        take();

        welcome(Welcome.newBuilder().setServerId("second"));
        observe(snapshot(held(KEY, 5, 77, "10.0.3.8:1")));

        assertThat(loss()).contains(LockEnd.Cause.RESTART);
        assertThat(steps.state().ourTokens()).isEmpty();
    }

    @Test
    void aRetryThatTimesOutBehindItsOwnGrantLeavesTheLockToTheOperator() {
        start(acquire(1));
        observe(eventsSignal(granted(KEY, 5, 0, OWNER, 1), ended(ObservedEvent.Kind.TIMED_OUT, KEY, 0, OWNER, 2)));

        reply(1, new RequestStatus.Unknown(Problem.verbatim("The first reply was lost.")));

        assertThat(steps.state().ourTokens()).containsExactly(5L);
    }

    @Test
    void aSecondGrantDoesNotInheritTheEndOfTheFirst() {
        start(acquire(1));
        observe(eventsSignal(granted(KEY, 5, 0, OWNER, 1), ended(ObservedEvent.Kind.GRANT_RETURNED, KEY, 5, OWNER, 2)));

        reply(1, new RequestStatus.Granted(7, true));
        observe(shows(held(KEY, 7, OWNER, ADDRESS)));

        assertThat(lock().isHeldAt(SECOND)).isTrue();
        assertThat(lock().lock().orElseThrow().end()).isEmpty();
    }

    @Test
    void aGrantWhoseReplyWasLostBeforeACancellationBecomesTheOperatorsLock() {
        start(acquire(1));
        steps.reduce(new Action.RequestSent(
                1, TARGET.client(), new RequestEntry.Frame(true, WireVersion.V0_3, new byte[0]), 0));
        steps.reduce(new Action.RequestCutOff(1, 1));
        reply(1, new RequestStatus.Cancelled());

        observe(snapshot(inherited(KEY, 5, OWNER, ADDRESS)));

        assertThat(lock().isHeldAt(SECOND)).isTrue();
    }

    private void askAndLoseTheConnection() {
        start(acquire(1));
        steps.reduce(new Action.RequestSent(
                1, TARGET.client(), new RequestEntry.Frame(true, WireVersion.V0_3, new byte[0]), 0));
        steps.reduce(new Action.RequestCutOff(1, 1));
    }

    private void giveUp(long id, long atNanos) {
        steps.reduce(new Action.RequestEnded(id, new RequestStatus.Unknown(Problem.verbatim("No reply.")), atNanos));
    }

    private void observeGrantThat(ObservedEvent.Kind end) {
        observe(eventsSignal(granted(KEY, 5, 0, OWNER, 2), ended(end, KEY, 5, OWNER, 3)));
    }

    private List<String> story() {
        return new RequestStory(NameTable.EMPTY)
                .of(lock(), new ClockMapping(SECOND, 0)).stream()
                        .map(RequestStory.Step::sentence)
                        .toList();
    }

    private void assertNeverArrived() {
        assertThat(lock().status()).isEqualTo(new RequestStatus.Unreceived(5));
        assertThat(lock().grantedLock()).isEmpty();
        assertThat(lock().lossAt(100 * SECOND)).isEmpty();
        assertThat(story()).noneMatch(sentence -> sentence.contains("You lost"));
    }

    @ParameterizedTest
    @CsvSource({
        "GRANT_RETURNED, true, the server took it back",
        "GRANT_RETURNED, false, the server took it back",
        "EXPIRED, true, its lease ended",
        "EXPIRED, false, its lease ended",
        "RELEASED, true, 10.0.3.8:40000 released it"
    })
    void aGrantThatEndsBeforeItIsShownIsNoLoss(ObservedEvent.Kind end, boolean isObservedFirst, String how) {
        askAndLoseTheConnection();

        if (isObservedFirst) {
            observeGrantThat(end);
            giveUp(1, SECOND);
        } else {
            giveUp(1, SECOND);
            observeGrantThat(end);
        }

        assertNeverArrived();
        assertThat(story())
                .endsWith(
                        "The grant with token 5 never arrived, and " + how + ".",
                        "The request ended: granted with token 5, but the grant never arrived; you did not hold the key");
    }

    @Test
    void aGrantThatWasShownAsHeldWithoutAReplyIsALoss() {
        askAndLoseTheConnection();
        giveUp(1, SECOND);
        observe(eventsSignal(granted(KEY, 5, 0, OWNER, 2)));
        assertThat(lock().isHeldAt(SECOND)).isTrue();

        observe(eventsSignal(ended(ObservedEvent.Kind.GRANT_RETURNED, KEY, 5, OWNER, 3)));

        assertThat(loss()).contains(LockEnd.Cause.UNDELIVERED);
    }

    @Test
    void aLeaseThatRanOutDuringTheWaitIsNoLossAndBecomesALockIfItIsProlonged() {
        askAndLoseTheConnection();
        observe(shows(held(KEY, 5, OWNER, ADDRESS)));

        giveUp(1, 31 * SECOND);
        assertNeverArrived();

        ObservedHolder prolonged = new ObservedHolder(5, OWNER, 1, ADDRESS, 30_000, 60 * SECOND, 0, WireVersion.V0_3);
        observe(shows(Observations.state(KEY, prolonged, List.of())));
        assertThat(lock().isHeldAt(40 * SECOND)).isTrue();
    }

    @Test
    void aGrantThatNeverArrivedDoesNotHideThatOfALaterAttempt() {
        askAndLoseTheConnection();
        giveUp(1, SECOND);
        observeGrantThat(ObservedEvent.Kind.GRANT_RETURNED);

        observe(shows(held(KEY, 7, OWNER, ADDRESS)));

        assertThat(steps.state().ourTokens()).containsExactly(7L);
    }

    @Test
    void aRetryThatTimesOutStillTellsOfTheGrantThatNeverArrived() {
        askAndLoseTheConnection();
        observeGrantThat(ObservedEvent.Kind.GRANT_RETURNED);
        observe(eventsSignal(ended(ObservedEvent.Kind.TIMED_OUT, KEY, 0, OWNER, 4)));

        reply(1, new RequestStatus.TimedOut());

        assertThat(lock().status()).isEqualTo(new RequestStatus.TimedOut());
        assertThat(story()).contains("The grant with token 5 never arrived, and the server took it back.");
    }

    @Test
    void aHandoverWhoseGrantNeverArrivesLosesTheOldLock() {
        take();
        start(acquire(2).withOrigin(origin -> origin.replacing(lock())));
        start(release(3).withOrigin(origin -> origin.replacing(lock())));
        observeRelease();
        observe(eventsSignal(
                granted(KEY, 6, 5, OWNER + 1, 2), ended(ObservedEvent.Kind.GRANT_RETURNED, KEY, 6, OWNER + 1, 3)));

        giveUp(2, SECOND);

        assertThat(steps.state().requests().get(1).status()).isEqualTo(new RequestStatus.Unreceived(6));
        assertThat(loss()).contains(LockEnd.Cause.HANDOVER);
    }

    @Test
    void aReleaseAfterTheLeaseDoesNotEraseTheLoss() {
        take();
        start(release(2));

        steps.reduce(new Action.RequestEnded(
                2, new RequestStatus.Released(new RequestStatus.NextHolder.Nobody()), 33 * SECOND));

        assertThat(loss()).contains(LockEnd.Cause.EXPIRED);
    }

    private void wakeAfter(long seconds) {
        AtomicLong wallMillis = new AtomicLong();
        SleepWatch watch = new SleepWatch(steps::reduce, () -> SECOND, () -> Instant.ofEpochMilli(wallMillis.get()));
        wallMillis.addAndGet(seconds * 1_000);
        watch.check();
        watch.check();
    }

    @Test
    void aSleepCountsAgainstTheLeaseWhenTheServerStaysSilent() {
        take();

        wakeAfter(20);
        observe(new Signal.Silent(0));

        assertThat(lock().isHeldAt(9 * SECOND)).isTrue();
        assertThat(lock().lossAt(10 * SECOND)).map(LockEnd::cause).contains(LockEnd.Cause.EXPIRED);
    }

    @Test
    void aWallClockThatIsOnlySetIsNoLossWhileTheServerAnswers() {
        take();
        int generation = steps.state().nodes().snapshotGeneration();

        wakeAfter(3_600);
        assertThat(loss()).isEmpty();
        assertThat(steps.state().nodes().snapshotGeneration()).isGreaterThan(generation);
        observe(snapshot(held(KEY, 5, OWNER, ADDRESS)));
        observe(new Signal.Silent(0));

        assertThat(lock().isHeldAt(29 * SECOND)).isTrue();
    }

    @Test
    void aLossByTheWallClockAloneEndsWhenTheServerShowsTheLockAgain() {
        take();
        observe(new Signal.Lost(TARGET.observer(), Problem.verbatim("No network."), 0));

        wakeAfter(3_600);
        assertThat(loss()).contains(LockEnd.Cause.EXPIRED);
        welcome(Welcome.newBuilder().setServerId("first"));
        observe(snapshot(held(KEY, 5, OWNER, ADDRESS)));

        assertThat(loss()).isEmpty();
    }

    private void recall(boolean isOfThisServer) {
        RequestEntry recalled = acquire(1).ended(new RequestStatus.Granted(5, true), 0);
        steps.reduce(
                new Action.LocksRecalled(TARGET, List.of(new RecalledLock(recalled, isOfThisServer, "", () -> true))));
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, false"})
    void aRecalledLockNeedsBothItsTokenAndItsOwner(long otherOwner, boolean isOurs) {
        observe(snapshot(inherited(KEY, 5, OWNER + otherOwner, ADDRESS)));

        recall(false);

        assertThat(steps.state().requests()).hasSize(isOurs ? 1 : 0).allMatch(RequestEntry::isHeld);
    }

    @Test
    void aRecalledLockWhoseConnectionIsOpenIsLeftAloneAndNeverReportedAsLost() {
        observe(snapshot(held(KEY, 5, OWNER, ADDRESS)));

        recall(true);
        observe(snapshot());

        assertThat(steps.state().requests()).isEmpty();
    }

    @Test
    void aThousandRetriesAreListedAsTheFirstAndTheLastFew() {
        start(acquire(1));
        RequestEntry.Frame frame = new RequestEntry.Frame(true, WireVersion.V0_3, new byte[0]);

        LongStream.range(0, 1_000)
                .forEach(nanos -> steps.reduce(new Action.RequestSent(1, TARGET.client(), frame, nanos)));

        assertThat(lock().attempts()).extracting(Attempt::sentNanos).containsExactly(0L, 998L, 999L);
        assertThat(lock().attempts().get(1).earlier()).contains(new Attempt.Omitted(997, 1));
    }

    @ParameterizedTest
    @CsvSource({
        "held, 4, true, NOBODY",
        "held, 5, true, OTHER_CLIENT",
        "held, 6, true, OTHER_CLIENT",
        "held, 4, false, OTHER_CLIENT",
        "free, 9, true, NOBODY",
        "free, 9, false, OTHER_CLIENT"
    })
    void aReleaseIsPlainOnlyIfLiveDataShowsThatItEndsNoLock(
            String key, long token, boolean isLive, ReleaseRisk expected) {
        if (!isLive) {
            observe(new Signal.Silent(0));
        }
        Optional<ReportedKey> seen = Optional.of(held(KEY, 5, 77, ADDRESS)).filter(_ -> key.equals("held"));

        assertThat(ReleaseRisk.of(new Intent.Release(KEY, token), steps.state(), seen))
                .isEqualTo(expected);
    }
}
