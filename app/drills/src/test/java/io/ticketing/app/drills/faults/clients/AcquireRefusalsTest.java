package io.ticketing.app.drills.faults.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.faults.clients.ClientActivity.Wait;
import io.ticketing.app.drills.faults.clients.ClientActivity.WaitOutcome;
import io.ticketing.app.drills.faults.clients.InjectedFault.State;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply.Outcome;
import io.ticketing.server.relay.ReplyGate.Refusal;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AcquireRefusalsTest {
    private final FakeTraffic fake = new FakeTraffic();
    private final ClientTraffic traffic = fake.traffic;
    private final RelayedConnection ada = fake.connect(100);
    private final RelayedConnection ben = fake.connect(200);

    @Test
    void aTimeOutHitsAllClientsAndLastsUntilItsLastAnswer() {
        int id = traffic.inject(
                new FaultOrder(ClientFault.TIME_OUT, OptionalInt.empty(), Optional.empty(), Optional.empty()));
        assertThat(fake.acquire(ada, "a", 0)).contains(new Refusal(Outcome.TIMED_OUT, Duration.ZERO));
        fake.passMillis(2_900);
        assertThat(fake.acquire(ben, "b", 10)).contains(new Refusal(Outcome.TIMED_OUT, Duration.ofMillis(500)));
        fake.passMillis(499);
        assertThat(fake.acquire(ada, "a", 10)).isEmpty();
        assertThat(traffic.fault(id).state()).isEqualTo(State.ACTIVE);
        assertThat(fake.experience(2).hardships()).isEmpty();

        fake.passMillis(1);

        assertThat(traffic.fault(id).state()).isEqualTo(State.OVER);
        assertThat(traffic.fault(id).client()).isEmpty();
        assertThat(fake.client(2).waits()).extracting(Wait::outcome).containsExactly(WaitOutcome.TIMED_OUT);
        assertThat(fake.experience(2).hardships()).containsOnlyKeys(Hardship.TIMED_OUT);
        assertThat(fake.experience(2).servedNanos()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 3", "10, 12", "600, 32"})
    void busyOutlastsTheWait(int waitSeconds, long seconds) {
        int id = traffic.inject(FaultOrder.of(ClientFault.BUSY, 1));
        assertThat(fake.acquire(ada, "k", waitSeconds)).contains(new Refusal(Outcome.BUSY, Duration.ofMillis(20)));
        fake.passMillis(60_000);
        traffic.undo(id);

        assertThat(traffic.fault(id).endNanos()).hasValue(TimeUnit.SECONDS.toNanos(seconds));
        assertThat(fake.experience(1).hardships()).containsOnlyKeys(Hardship.BUSY);
    }

    @Test
    void onlyTheOrderedClientAndKeysAreRefusedUntilTheFaultIsUndone() {
        ClientEvent second = new ClientEvent(2, ClientEvent.Kind.ACQUIRE, Optional.of(new KeyPattern("a:*")));
        int id = traffic.inject(
                new FaultOrder(ClientFault.BUSY, OptionalInt.of(1), Optional.of(second), Optional.empty()));
        assertThat(fake.acquire(ada, "a:1", 1)).isEmpty();
        assertThat(fake.acquire(ada, "a:2", 1)).isPresent();
        assertThat(fake.acquire(ada, "b:1", 1)).isEmpty();
        assertThat(fake.acquire(ben, "a:1", 1)).isEmpty();

        traffic.undo(id);

        assertThat(fake.acquire(ada, "a:3", 1)).isEmpty();
        assertThat(traffic.fault(id).state()).isEqualTo(State.OVER);
        assertThat(traffic.fault(id).client()).hasValue(1);
    }
}
