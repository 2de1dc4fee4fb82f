package io.ticketing.app.drills.faults.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.Hold;
import io.ticketing.app.drills.faults.clients.ClientActivity.WaitOutcome;
import io.ticketing.app.drills.faults.clients.ClientEvent.Kind;
import io.ticketing.app.drills.faults.clients.InjectedFault.State;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply;
import io.ticketing.server.relay.ReplyGate;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ClientTrafficTest {
    private final FakeTraffic fake = new FakeTraffic();
    private final ClientTraffic traffic = fake.traffic;
    private final RelayedConnection ada = fake.connect(100);
    private final RelayedConnection ben = fake.connect(200);

    @Test
    void theConnectionsOfOneProcessAreOneClient() {
        fake.grant(ada, "k", 1);
        fake.release(fake.connect(100), "k", 1);

        assertThat(traffic.activity().clients()).hasSize(2);
        assertThat(client(1).pid()).hasValue(100);
        assertThat(client(1).holds().getFirst().releasedNanos()).isPresent();
    }

    @Test
    void aConnectionOfAnUnknownProcessIsAClientOnceItIsServed() {
        RelayedConnection unknown = fake.connect(0);
        assertThat(traffic.activity().clients()).hasSize(2);

        fake.grant(unknown, "k", 1);

        assertThat(client(3).pid()).isEmpty();
        assertThat(client(3).holds()).hasSize(1);
    }

    @Test
    void aLookupThatMissesAnOpenConnectionIsRepeated() {
        fake.failingLookups = 1;
        fake.grant(fake.connect(100), "k", 1);

        assertThat(traffic.activity().clients()).hasSize(2);
        assertThat(client(1).holds()).hasSize(1);
    }

    @Test
    void anAttemptAtADeposedLeaderIsNoNewClient() {
        fake.answer(fake.connect(0), RelayedReply.Outcome.INDETERMINATE);

        assertThat(traffic.activity().clients()).hasSize(2);
    }

    @Test
    void connectionsThatCloseBeforeTheirLookupShareOneClient() {
        for (int token = 1; token <= 5; token++) {
            RelayedConnection brief = fake.open(0);
            fake.grant(brief, "k", token);
            fake.release(brief, "k", token);
            fake.close(brief);
            fake.passMillis(1);
        }

        assertThat(traffic.activity().clients()).hasSize(3);
        assertThat(client(3).holds()).hasSize(5);
    }

    @Test
    void clientsBeyondTheLimitCountAsOneWithoutAProcess() {
        for (int pid = 1_000; pid < 1_300; pid++) {
            fake.connect(pid);
        }

        assertThat(traffic.activity().clients()).hasSize(ClientDirectory.MAX_CLIENTS + 1);
        assertThat(traffic.activity().clients().getLast().pid()).isEmpty();
    }

    @Test
    void aHoldRecordsWhoTookItsKeyOver() {
        outlastLease();

        Hold late = client(1).holds().getFirst();
        assertThat(late.outlastedLease()).isTrue();
        assertThat(late.takeover().orElseThrow().client()).hasValue(2);
        assertThat(client(2).holds().getFirst().takeover()).isEmpty();
    }

    @Test
    @Tag("exhaustive")
    void oldHoldsAreDroppedButNotThoseThatOverlapped() {
        outlastLease();
        for (int token = 3; token < 3 + ActivityLedger.MAX_RECENT; token++) {
            fake.grant(ada, "k", token);
            fake.release(ada, "k", token);
        }

        assertThat(traffic.activity().omitted()).isGreaterThanOrEqualTo(ActivityLedger.MAX_RECENT);
        assertThat(client(1).holds().getFirst().token()).isEqualTo(1);
        assertThat(fake.experience(1).grants()).isEqualTo(ActivityLedger.MAX_RECENT + 1);
        assertThat(fake.experience(1).hardships()).containsOnlyKeys(Hardship.LEASE_ENDED, Hardship.TAKEN_OVER);
        assertThat(client(2).holds()).hasSize(1);
    }

    @Test
    void aHolderWhoseProcessEndsIsGone() {
        fake.grant(ada, "a", 1);
        fake.grant(ben, "b", 2);
        fake.ended.add(100L);
        fake.close(ada);
        fake.close(ben);
        fake.passMillis(1_000);

        assertThat(client(1).holds().getFirst().goneNanos()).hasValue(0);
        assertThat(client(2).holds().getFirst().goneNanos()).isEmpty();
    }

    @Test
    void aWaiterThatLosesItsConnectionWasActiveUntilThen() {
        fake.acquire(ada, "k");
        fake.passMillis(100);
        long killedNanos = fake.nanos();

        fake.close(ada);

        assertThat(traffic.wasActiveSince(killedNanos)).isTrue();
        assertThat(traffic.wasActiveSince(killedNanos + 1)).isFalse();
    }

    @Test
    void onlyTheCountedGrantOfMatchingKeysIsLost() {
        int id = inject(ClientFault.LOSE_REPLY, new ClientEvent(2, Kind.GRANT, Optional.of(new KeyPattern("a:*"))));

        assertThat(fake.grant(ada, "a:1", 1)).isEqualTo(ReplyGate.PASS);
        assertThat(fake.grant(ada, "b:1", 2)).isEqualTo(ReplyGate.PASS);
        assertThat(fake.grant(ben, "a:2", 3)).isEqualTo(ReplyGate.DROP);
        assertThat(fake.grant(ada, "a:3", 4)).isEqualTo(ReplyGate.PASS);

        assertThat(traffic.fault(id).client()).hasValue(2);
        assertThat(client(2).lostGrants()).hasSize(1);
        assertThat(client(2).holds()).isEmpty();
        assertThat(client(2).waits().getFirst().outcome()).isEqualTo(WaitOutcome.UNANSWERED);
    }

    @Test
    void aKeepAliveProbeIsNoRelease() {
        inject(ClientFault.CUT_CONNECTION, new ClientEvent(1, Kind.RELEASE, Optional.empty()));
        fake.grant(ada, "k", 1);

        assertThat(fake.release(ada, "probe", 0)).isEqualTo(ReplyGate.PASS);
        assertThat(fake.release(ada, "k", 1)).isEqualTo(ReplyGate.CUT);
    }

    @Test
    void aChosenClientIsCutAtOnce() {
        int id = traffic.inject(FaultOrder.of(ClientFault.CUT_CONNECTION, 2));

        assertThat(fake.cut).containsExactly(ben);
        assertThat(traffic.fault(id).state()).isEqualTo(State.OVER);
    }

    @Test
    void aDelayedGrantIsStillAwaitedAndIsLostWithItsConnection() {
        traffic.inject(FaultOrder.of(ClientFault.DELAY_REPLY, 1));
        assertThat(fake.grant(ben, "b", 1)).isEqualTo(ReplyGate.PASS);
        assertThat(fake.grant(ada, "a", 2)).isEqualTo(delay(2_000));
        fake.passMillis(1_000);
        assertThat(client(1).waits().getFirst().outcome()).isEqualTo(WaitOutcome.STILL_WAITING);
        assertThat(client(1).holds()).isEmpty();

        fake.close(ada);

        assertThat(client(1).lostGrants()).hasSize(1);
    }

    @Test
    void aLeaseEndsInTheMiddleOfLongWork() {
        work(600);
        inject(ClientFault.END_LEASE, ClientEvent.NEXT_GRANT);

        assertThat(fake.grant(ada, "k", 2)).isEqualTo(delay(2_700));
        fake.passMillis(3_000);
        assertThat(fake.grant(ben, "k", 3)).isEqualTo(ReplyGate.PASS);
    }

    @Test
    void shortWorkStartsTogetherWithTheNextHolders() {
        work(5);
        inject(ClientFault.END_LEASE, ClientEvent.NEXT_GRANT);

        assertThat(fake.grant(ada, "k", 2)).isEqualTo(delay(3_250));
        fake.passMillis(3_010);
        assertThat(fake.grant(ben, "k", 3)).isEqualTo(delay(240));
    }

    @Test
    void aGrantIsNotHeldBackUntilItsClientHasGivenUp() {
        int id = inject(ClientFault.END_LEASE, ClientEvent.NEXT_GRANT);

        assertThat(fake.grant(ada, "k", 1, 10, 30)).isEqualTo(ReplyGate.PASS);
        traffic.undo(id);

        assertThat(traffic.fault(id).state()).isEqualTo(State.NOT_EXERCISED);
        assertThat(obstacle(id)).isEqualTo("client.gives.up");
    }

    @Test
    void aHolderIsPausedFromMidWorkUntilAfterItsLease() {
        work(600);
        int id = inject(ClientFault.PAUSE, ClientEvent.NEXT_GRANT);
        fake.grant(ada, "k", 2);

        fake.passMillis(299);
        assertThat(fake.paused).isEmpty();
        fake.passMillis(1);
        assertThat(fake.paused).containsExactly(100L);
        fake.passMillis(3_699);
        assertThat(traffic.fault(id).state()).isEqualTo(State.ACTIVE);
        fake.passMillis(1);
        assertThat(fake.paused).isEmpty();
        assertThat(traffic.fault(id).state()).isEqualTo(State.OVER);
    }

    @Test
    void descendantsThatAreNoClientsArePausedTooAndResumedFirst() {
        fake.fork(101, 100);
        fake.connectBelow(102, 100);
        fake.grant(ada, "k", 1);
        int id = traffic.inject(FaultOrder.of(ClientFault.PAUSE, 1));
        fake.passMillis(1);
        fake.fork(103, 101, 100);
        fake.passMillis(9);
        assertThat(fake.paused).containsOnly(100L, 101L, 103L);

        fake.passMillis(3_990);
        assertThat(fake.paused).containsOnly(100L);
        assertThat(traffic.fault(id).state()).isEqualTo(State.ACTIVE);
        fake.passMillis(300);
        assertThat(fake.paused).isEmpty();
        assertThat(traffic.fault(id).state()).isEqualTo(State.OVER);
    }

    @Test
    void aHolderThatIsFoundAfterItsGrantIsPausedUntilTheDrillEnds() {
        fake.fork(301, 300);
        inject(ClientFault.PAUSE, ClientEvent.NEXT_GRANT);
        fake.grant(fake.open(300), "k", 1);
        fake.passMillis(20);
        assertThat(fake.paused).containsOnly(300L, 301L);

        traffic.undoAll();

        assertThat(fake.paused).isEmpty();
    }

    @Test
    void aPauseThatComesTooLateTriesTheNextHolder() {
        int id = inject(ClientFault.PAUSE, ClientEvent.NEXT_GRANT);
        work(10);
        fake.passMillis(100);
        assertThat(obstacle(id)).isEqualTo("client.quick");

        fake.grant(ben, "k", 2);
        fake.passMillis(5);

        assertThat(fake.paused).containsExactly(200L);
        traffic.undo(id);
        assertThat(fake.paused).isEmpty();
    }

    @Test
    void aForeignProcessIsNotPaused() {
        fake.foreign.add(100L);
        int id = inject(ClientFault.PAUSE, ClientEvent.NEXT_GRANT);
        fake.grant(ada, "k", 1);
        fake.passMillis(1_000);

        assertThat(fake.paused).isEmpty();
        assertThat(obstacle(id)).isEqualTo("client.foreign");
    }

    @Test
    void aWithdrawnPauseDoesNotHitTheHolderThatItAimedAt() {
        int id = inject(ClientFault.PAUSE, ClientEvent.NEXT_GRANT);
        fake.grant(ada, "k", 1);
        traffic.undo(id);
        fake.passMillis(1_000);

        assertThat(fake.paused).isEmpty();
    }

    private void outlastLease() {
        fake.grant(ada, "k", 1);
        fake.passMillis(3_000);
        fake.grant(ben, "k", 2);
        fake.passMillis(100);
        fake.release(ada, "k", 1);
        fake.release(ben, "k", 2);
    }

    private void work(long millis) {
        fake.grant(ada, "k", 1);
        fake.passMillis(millis);
        fake.release(ada, "k", 1);
    }

    private int inject(ClientFault fault, ClientEvent event) {
        return traffic.inject(new FaultOrder(fault, OptionalInt.empty(), Optional.of(event), Optional.empty()));
    }

    private String obstacle(int id) {
        return traffic.fault(id).obstacle().orElseThrow().code();
    }

    private Client client(int id) {
        return fake.client(id);
    }

    private static ReplyGate.Verdict delay(long millis) {
        return new ReplyGate.Delay(Duration.ofMillis(millis));
    }
}
