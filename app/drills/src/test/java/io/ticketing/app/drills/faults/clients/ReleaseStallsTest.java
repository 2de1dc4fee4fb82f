package io.ticketing.app.drills.faults.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.faults.clients.InjectedFault.AfterRelease;
import io.ticketing.app.drills.faults.clients.InjectedFault.State;
import io.ticketing.protocol.Key;
import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply;
import io.ticketing.server.relay.RelayedRequest;
import io.ticketing.server.relay.ReplyGate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** Ada works for 1 s with a lease of 3 s, and is stalled at her release. */
class ReleaseStallsTest {
    private static final long ADA = 100;
    private static final List<Key> KEY = List.of(Key.of("k"));

    private final FakeTraffic fake = new FakeTraffic();
    private final RelayedConnection ada = fake.connect((int) ADA);
    private final RelayedConnection ben = fake.connect(200);
    private int id;

    private void work(Optional<Duration> duration) {
        var event = new ClientEvent(1, ClientEvent.Kind.RELEASE, Optional.empty());
        id = fake.traffic.inject(new FaultOrder(ClientFault.PAUSE, OptionalInt.empty(), Optional.of(event), duration));
        fake.grant(ada, "k", 1);
        fake.passMillis(1_000);
    }

    private RelayedRequest sendRelease() {
        var request = new RelayedRequest.Release(1_000, FakeTraffic.keys("k"), 1, fake.nanos());
        fake.traffic.requested(ada, request);
        fake.passMillis(1);
        return request;
    }

    private ReplyGate.Verdict answer(RelayedRequest release, RelayedReply.Outcome outcome) {
        return fake.traffic.decide(ada, new RelayedReply.Answer(release, outcome, 1, fake.nanos()));
    }

    private ReplyGate.Verdict workAndRelease() {
        work(Optional.empty());
        return answer(sendRelease(), RelayedReply.Outcome.RELEASED);
    }

    private void assertPausedFor(long millis) {
        fake.passMillis(millis);
        assertThat(fake.paused).containsExactly(ADA);
        assertThat(fake.traffic.fault(id).state()).isEqualTo(State.ACTIVE);
    }

    private void assertOverWithin(long millis, boolean wasPaused, List<Key> passedOn) {
        fake.passMillis(millis);
        assertThat(fake.paused).isEmpty();
        assertThat(fake.traffic.fault(id).state()).isEqualTo(State.OVER);
        assertThat(fake.traffic.fault(id).afterRelease()).hasValue(new AfterRelease(wasPaused, passedOn));
    }

    @Test
    void theProcessIsPausedBeforeTheAnswerAndTheAnswerWaitsForTheSignal() {
        work(Optional.empty());
        assertThat(fake.paused).isEmpty();

        RelayedRequest release = sendRelease();

        assertThat(fake.paused).containsExactly(ADA);
        assertThat(answer(release, RelayedReply.Outcome.RELEASED)).isEqualTo(new ReplyGate.Delay(FaultTiming.SIGNAL));
    }

    @Test
    void theStallLastsUntilARivalThatComesLateHasReleased() {
        workAndRelease();
        assertPausedFor(4_500);
        fake.grant(ben, "k", 2);
        assertPausedFor(1_200);

        fake.release(ben, "k", 2);

        assertOverWithin(10, true, KEY);
    }

    @Test
    void aNextHolderThatIsBlockedGetsItsUsualTimeAndCanStillDoAllItsWorkWithinItsLease() {
        workAndRelease();
        fake.grant(ben, "k", 2);

        assertPausedFor(1_500);
        assertOverWithin(400, true, KEY);
    }

    @Test
    void withoutARivalTheStallEndsAndHasTestedNothing() {
        workAndRelease();
        fake.grant(ben, "other", 2);
        fake.release(ben, "other", 2);

        assertPausedFor(4_900);
        assertOverWithin(110, true, List.of());
    }

    @Test
    void aHandoverToTheSameProcessEndsTheStallAndTestsNothing() {
        RelayedConnection second = fake.connect((int) ADA);
        workAndRelease();

        fake.grant(second, "k", 2);

        assertOverWithin(260, true, List.of());
    }

    @Test
    void aRefusedReleaseTestsNothing() {
        work(Optional.empty());
        answer(sendRelease(), RelayedReply.Outcome.NOT_CURRENT);
        fake.grant(ben, "k", 2);
        fake.release(ben, "k", 2);

        assertOverWithin(260, true, List.of());
    }

    @Test
    void aProcessThatCannotBePausedWaitsForItsReplyWhileTheNextHolderWorks() {
        fake.foreign.add(ADA);

        ReplyGate.Verdict verdict = workAndRelease();
        fake.grant(ben, "k", 2);

        assertThat(fake.paused).isEmpty();
        assertThat(((ReplyGate.Delay) verdict).time()).isBetween(Duration.ofMillis(1_500), Duration.ofMillis(1_900));
        assertOverWithin(1_900, false, KEY);
    }

    @Test
    void aGivenDurationOutlastsTheNextHolder() {
        work(Optional.of(Duration.ofSeconds(8)));
        answer(sendRelease(), RelayedReply.Outcome.RELEASED);
        fake.grant(ben, "k", 2);
        fake.release(ben, "k", 2);

        assertPausedFor(7_900);
        assertOverWithin(110, true, KEY);
    }

    @Test
    void aStallThatIsUndoneBeforeTheNextHolderHadItsTimeTestsNothing() {
        workAndRelease();
        fake.grant(ben, "k", 2);
        assertPausedFor(500);

        fake.traffic.undo(id);

        assertOverWithin(0, true, List.of());
    }

    @Test
    void aReleaseAfterTheLeaseIsPassedOver() {
        work(Optional.empty());
        fake.passMillis(2_500);

        assertThat(fake.release(ada, "k", 1)).isEqualTo(ReplyGate.PASS);
        assertThat(fake.traffic.fault(id).state()).isEqualTo(State.WAITING);
    }

    @Test
    void aReleaseIsPassedOverIfAThreadOfTheSameProcessWaitsAheadOfARival() {
        work(Optional.empty());
        fake.acquire(ada, "k");
        fake.acquire(ben, "k");

        assertThat(fake.release(ada, "k", 1)).isEqualTo(ReplyGate.PASS);
        assertThat(fake.traffic.fault(id).state()).isEqualTo(State.WAITING);
    }
}
