package io.ticketing.client;

import static io.ticketing.client.ClientFixture.acquire;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.wire.v03.reply.Granted;
import io.ticketing.wire.v03.reply.KeepAlive;
import io.ticketing.wire.v03.reply.NotCurrent;
import io.ticketing.wire.v03.reply.TimedOut;
import io.ticketing.wire.v03.request.Acquire;
import io.ticketing.wire.v03.request.Release;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests idle connections on wire protocol 0.3. {@link Session04Test} does the same for wire protocol 0.4. */
class KeepAliveTest {
    private static final Key K = Key.of("k");
    private static final Release PROBE = new Release(-1, Key.of("ticketing:keep-alive"));
    private static final Duration INTERVAL = Duration.ofSeconds(6);

    @AutoClose
    private final ClientFixture fixture = new ClientFixture();

    private final HostPort address = fixture.address("server");
    private final ScriptedServer server = fixture.serve(address);
    private final NettyTicketingClient client = fixture.open(ClientOptions.to(address));
    private final Peer peer = server.peer();

    private void answerKeepAlives(int count) {
        for (int i = 0; i < count; i++) {
            int before = peer.received().length;
            fixture.advanceTime(INTERVAL);
            assertThat(peer.received()).hasSize(before + 1).endsWith('\n');
            peer.reply(new KeepAlive());
        }
    }

    @Test
    void aWaiterSendsAKeepAliveEverySixSecondsAndStillTimesOut() {
        var waiting = client.acquire(acquire("k", 120, 1));
        fixture.runDueTasks();
        answerKeepAlives(20);
        peer.reply(new TimedOut(1, K));

        assertThat(waiting).isCompletedWithValue(new AcquireOutcome.TimedOut());
        assertThat(peer.requests()).containsExactly(new Acquire(120, 30, 1, K));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TICKETING aB3dEf_g\n", "AUTH " + ScriptedServer.NONCE + "\n"})
    void anotherServerGetsNoLoneLineFeedAndAProbeOnlyFromAWaiter(String greeting) {
        server.greetingWith(greeting);
        NettyTicketingClient visitor = fixture.open(ClientOptions.to(address));
        Peer other = server.peer();
        byte[] handshake = other.received();
        fixture.advanceTime(Duration.ofMinutes(1));
        assertThat(other.received()).isEqualTo(handshake);

        var _ = visitor.acquire(acquire("k", 120, 1));
        fixture.advanceTime(INTERVAL);
        assertThat(other.requests()).containsExactly(new Acquire(120, 30, 1, K), PROBE);
        assertThat(other.received()).asString().doesNotContain("\n\n");
    }

    @Test
    void aHolderSendsKeepAlives() {
        var _ = client.acquire(acquire("k", 0, 1));
        fixture.runDueTasks();
        peer.reply(new Granted(5, 1, K));

        answerKeepAlives(20);
    }

    @Test
    void standbyConnectionsSendKeepAlives() {
        List<HostPort> addresses =
                Stream.of("one", "two", "three").map(fixture::address).toList();
        List<ScriptedServer> nodes = addresses.stream().map(fixture::serve).toList();
        fixture.open(ClientOptions.to(addresses.getFirst()).withAddresses(addresses))
                .openStandbyConnections();
        fixture.runDueTasks();
        fixture.advanceTime(INTERVAL.multipliedBy(2));

        assertThat(nodes).allSatisfy(node -> assertThat(node.peer().received()).endsWith('\n', '\n', '\n'));
    }

    @Test
    void aBusyConnectionSendsNoKeepAlives() {
        for (int owner = 1; owner <= 10; owner++) {
            int before = peer.received().length;
            fixture.advanceTime(Duration.ofSeconds(4));
            assertThat(peer.received()).hasSize(before);
            var _ = client.acquire(acquire("k", 0, owner));
            fixture.runDueTasks();
            peer.reply(new TimedOut(owner, K));
        }
    }

    @Test
    void anIdleClientDisconnectsWithinAMinuteWhenKeepAlivesAreNoLongerAnswered() {
        answerKeepAlives(1);
        fixture.advanceTime(Duration.ofSeconds(49));
        assertThat(peer.isOpen()).isTrue();
        fixture.advanceTime(Duration.ofMillis(1_200));

        assertThat(peer.isOpen()).isFalse();
        assertThat(server.connections()).isEqualTo(2);
    }

    @Test
    void anIdleClientDoesNotProbeAServerThatNeverAnswersKeepAlives() {
        fixture.advanceTime(Duration.ofMinutes(3));

        assertThat(peer.isOpen()).isTrue();
        assertThat(peer.requests()).isEmpty();
    }

    @Test
    void aWaiterProbesASilentServerAndStaysConnectedWhileProbesAreAnswered() {
        var waiting = client.acquire(acquire("k", 600, 1));
        fixture.runDueTasks();
        for (int probes = 1; probes <= 4; probes++) {
            fixture.advanceTime(Duration.ofSeconds(25));
            assertThat(peer.requests()).hasSize(1 + probes).endsWith(PROBE);
            peer.reply(new NotCurrent(PROBE.fencingToken(), PROBE.key()));
        }
        peer.reply(new Granted(5, 1, K));

        assertThat(waiting).isCompletedWithValue(new AcquireOutcome.Granted(5));
    }

    @Test
    void aWaiterWhoseServerHasVanishedAsksAgainWithinAMinute() {
        var _ = client.acquire(acquire("k", 600, 1));
        fixture.runDueTasks();
        fixture.advanceTime(Duration.ofMillis(50_200));

        assertThat(peer.isOpen()).isFalse();
        assertThat(server.peer().requests()).containsExactly(new Acquire(550, 30, 1, K));
    }

    @Test
    void aConnectionThatWasDroppedDuringAWaitIsLeftWhenTheReplyIsOverdue() {
        var _ = client.acquire(acquire("k", 20, 1));
        fixture.runDueTasks();
        answerKeepAlives(1);
        fixture.advanceTime(Duration.ofMillis(19_020));

        assertThat(peer.isOpen()).isFalse();
    }
}
