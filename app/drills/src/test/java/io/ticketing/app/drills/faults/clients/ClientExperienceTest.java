package io.ticketing.app.drills.faults.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.faults.clients.ClientExperience.Condition;
import io.ticketing.app.drills.faults.clients.ClientExperience.Occurrences;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply.Outcome;
import io.ticketing.server.relay.RelayedRequest;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class ClientExperienceTest {
    private final FakeTraffic fake = new FakeTraffic();
    private final RelayedConnection ada = fake.connect(100);
    private final RelayedConnection ben = fake.connect(200);

    @Test
    void repliesCountFromTheirArrival() {
        inject(ClientFault.DELAY_REPLY, 1);
        fake.grant(ada, "a", 1);
        fake.passMillis(1_000);
        fake.answer(ada, Outcome.TIMED_OUT);
        assertThat(fake.experience(1).grants()).isZero();
        assertThat(fake.experience(1).servedNanos()).isEmpty();
        assertThat(fake.experience(1).hardships()).isEmpty();
        assertThat(fake.experience(1).condition()).isEqualTo(Condition.AWAITS_REPLY);

        fake.passMillis(1_500);

        assertThat(fake.experience(1).grants()).isOne();
        assertThat(fake.experience(1).servedNanos()).hasValue(1_000_000_000);
        assertThat(fake.experience(1).hardships()).isEqualTo(Map.of(Hardship.TIMED_OUT, onceAt(2_000)));
        assertThat(fake.experience(1).condition()).isEqualTo(Condition.SILENT);
    }

    @Test
    void aReleaseThatWentToAFollowerFirstCanBeCut() {
        fake.grant(ada, "a", 1);
        ClientEvent release = new ClientEvent(1, ClientEvent.Kind.RELEASE, Optional.empty());
        fake.traffic.inject(new FaultOrder(
                ClientFault.CUT_CONNECTION, OptionalInt.empty(), Optional.of(release), Optional.empty()));
        RelayedConnection follower = fake.connect(100);
        fake.traffic.requested(follower, new RelayedRequest.Release(99, KeySet.of(Key.of("a")), 1, fake.nanos()));
        fake.close(follower);

        fake.release(ada, "a", 1);

        assertThat(fake.experience(1).hardships()).containsOnlyKeys(Hardship.BROKEN_CONNECTION);
    }

    @Test
    void whatHappensBeforeTheLookupCounts() {
        fake.node = 2;
        fake.answer(fake.open(100), Outcome.BUSY);
        fake.passMillis(1);

        assertThat(fake.experience(1).hardships()).containsOnlyKeys(Hardship.BUSY);
        assertThat(fake.experience(1).servedNanos()).isEmpty();
        assertThat(fake.experience(1).nodes()).containsExactlyInAnyOrder(0, 2);
    }

    @Test
    void aLeaseEndsForItsHolderOnceAndNotBeforeTheGrantArrives() {
        inject(ClientFault.END_LEASE, 1);
        fake.grant(ada, "k", 1);
        fake.passMillis(3_100);
        fake.grant(ben, "k", 2);
        assertThat(fake.experience(1).hardships()).isEmpty();
        fake.passMillis(200);
        assertThat(fake.experience(1).hardships()).hasSize(2);

        fake.refuseRelease(ada, "k", 1);

        assertThat(fake.experience(1).hardships())
                .isEqualTo(Map.of(
                        Hardship.LEASE_ENDED, onceAt(3_250),
                        Hardship.TAKEN_OVER, onceAt(3_250),
                        Hardship.RELEASE_REFUSED, onceAt(3_300)));
    }

    @Test
    void aHolderThatEndsSuffersNothing() {
        fake.grant(ada, "k", 1);
        fake.ended.add(100L);
        fake.close(ada);
        fake.passMillis(5_000);

        assertThat(fake.experience(1).hardships()).isEmpty();
        assertThat(fake.experience(1).condition()).isEqualTo(Condition.ENDED);
    }

    @Test
    void aCutIsNoHardshipForAnIdleClient() {
        fake.acquire(ada, "k");
        inject(ClientFault.CUT_CONNECTION, 1);
        inject(ClientFault.CUT_CONNECTION, 2);

        assertThat(fake.experience(1).hardships()).containsOnlyKeys(Hardship.BROKEN_CONNECTION);
        assertThat(fake.experience(2).hardships()).isEmpty();
    }

    @Test
    void aRepeatedReleaseCanBeRefusedButAProbeCannot() {
        fake.grant(ada, "k", 1);
        fake.release(ada, "k", 1);
        fake.refuseRelease(ada, "k", 1);
        fake.refuseRelease(ada, "probe", 0);

        assertThat(fake.experience(1).hardships()).isEqualTo(Map.of(Hardship.RELEASE_REFUSED, onceAt(0)));
    }

    @Test
    void aLostReplyIsAwaitedUntilTheNextRequest() {
        inject(ClientFault.LOSE_REPLY, 1);
        fake.grant(ada, "k", 1);
        fake.passMillis(9_000);
        assertThat(fake.experience(1).hardships()).containsOnlyKeys(Hardship.LOST_REPLY);
        assertThat(fake.experience(1).condition()).isEqualTo(Condition.AWAITS_LOST_REPLY);
        assertThat(fake.traffic.wasActiveSince(fake.nanos())).isTrue();

        fake.answer(fake.connect(100), Outcome.TIMED_OUT);
        fake.passMillis(1);

        assertThat(fake.experience(1).condition()).isEqualTo(Condition.SILENT);
        assertThat(fake.traffic.wasActiveSince(fake.nanos())).isFalse();
    }

    @Test
    void theLostGrantOfAHandoverIsAwaitedAlthoughItsReleaseWasSentLater() {
        fake.grant(ada, "k", 1);
        inject(ClientFault.LOSE_REPLY, 1);

        fake.handOver(ada, "k", 1, 2);
        fake.passMillis(9_000);

        assertThat(fake.experience(1).condition()).isEqualTo(Condition.AWAITS_LOST_REPLY);
    }

    @Test
    void aClientThatReconnectsIsNotIdle() {
        fake.passMillis(1);
        fake.connect(100);
        assertThat(fake.traffic.wasActiveSince(fake.nanos())).isTrue();
        fake.passMillis(1);
        fake.traffic.unreachable(0, fake.nanos());
        assertThat(fake.traffic.wasActiveSince(fake.nanos())).isTrue();
    }

    private void inject(ClientFault fault, int client) {
        fake.traffic.inject(FaultOrder.of(fault, client));
    }

    private static Occurrences onceAt(long millis) {
        return new Occurrences(1, millis * 1_000_000, millis * 1_000_000);
    }
}
