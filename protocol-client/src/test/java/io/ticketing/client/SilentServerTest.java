package io.ticketing.client;

import static io.ticketing.client.ClientFixture.acquire;
import static io.ticketing.client.ClientFixture.release;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.net.HostMoved;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.wire.v03.reply.Granted;
import io.ticketing.wire.v03.reply.KeepAlive;
import io.ticketing.wire.v03.reply.NotCurrent;
import io.ticketing.wire.v03.reply.Released;
import io.ticketing.wire.v03.request.Acquire;
import io.ticketing.wire.v03.request.Release;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Tests a connection that has died without an error, as after a change of network: writes succeed, but nothing arrives.
 */
class SilentServerTest {
    private static final Key K = Key.of("k");
    private static final Duration GRACE = Duration.ofMillis(5_010);
    private static final Duration RECONNECT = Duration.ofMillis(200);

    @AutoClose
    private final ClientFixture fixture = new ClientFixture();

    private final HostPort address = fixture.address("server");
    private final ScriptedServer server = fixture.serve(address);
    private final NettyTicketingClient client = fixture.open(ClientOptions.to(address));
    private final Peer silent = server.peer();

    @Test
    void aSilentServerWhoseNameHasMovedIsLeftWithinThreeSeconds() {
        var waiting = client.acquire(ClientFixture.acquire("k", 600, 1));
        fixture.runDueTasks();
        fixture.fireEvent(new HostMoved("server"));
        fixture.advanceTime(Duration.ofSeconds(3).plus(RECONNECT));

        assertThat(silent.isOpen()).isFalse();
        assertThat(server.peer().requests()).hasSize(1);
        assertThat(waiting).isNotDone();
    }

    @Test
    void aServerThatStillAnswersKeepsItsWaitersAlthoughItsNameHasMoved() {
        var _ = client.acquire(ClientFixture.acquire("k", 600, 1));
        fixture.runDueTasks();
        fixture.fireEvent(new HostMoved("server"));
        Release probe = (Release) silent.requests().getLast();
        silent.reply(new NotCurrent(probe.fencingToken(), probe.key()));
        fixture.advanceTime(Duration.ofSeconds(10));

        assertThat(silent.isOpen()).isTrue();
    }

    @Test
    void aReleaseIsSentAgainOnANewConnection() {
        var release = client.release(release("k", 3));
        fixture.runDueTasks();
        fixture.advanceTime(GRACE.plus(RECONNECT));
        assertThat(silent.isOpen()).isFalse();

        assertThat(server.peer().requests()).containsExactly(new Release(3, K));
        server.peer().reply(new Released(3, K));
        assertThat(release).isCompletedWithValue(new ReleaseOutcome.Released());
    }

    @Test
    void aReleaseIsSentAgainThoughSomethingCameJustBeforeTheSilence() {
        var release = client.release(release("k", 3));
        fixture.runDueTasks();
        silent.reply(new KeepAlive());
        fixture.advanceTime(GRACE.multipliedBy(2).plus(RECONNECT));
        assertThat(silent.isOpen()).isFalse();

        server.peer().reply(new Released(3, K));
        assertThat(release).isCompletedWithValue(new ReleaseOutcome.Released());
    }

    @Test
    void aReleaseIsSentAgainWhenItsConnectionBreaksAtTheLastMoment() {
        var release = client.release(release("k", 3));
        fixture.advanceTime(Duration.ofMillis(4_950));
        silent.close();
        fixture.advanceTime(RECONNECT);

        server.peer().reply(new Released(3, K));
        assertThat(release).isCompletedWithValue(new ReleaseOutcome.Released());
    }

    @Test
    void aReleaseIsUnknownWhenTheNewConnectionIsSilentToo() {
        var lost = client.release(release("k", 3));
        fixture.advanceTime(GRACE.multipliedBy(2).plus(RECONNECT));

        assertThat(lost)
                .isCompletedWithValue(
                        new ReleaseOutcome.Unknown("The reply was lost, and the request may have been carried out. "
                                + address + " sent nothing for 5 s. Reconnecting."));
    }

    @Test
    void aReleaseThatALiveServerNeverAnswersIsUnknownAndTheConnectionStays() {
        var late = client.release(release("k", 3));
        for (int i = 0; i < 3; i++) {
            fixture.advanceTime(Duration.ofSeconds(4));
            silent.reply(new KeepAlive());
        }

        assertThat(late).isCompletedWithValueMatching(ReleaseOutcome.Unknown.class::isInstance);
        assertThat(silent.isOpen()).isTrue();
    }

    @Test
    void requestsWithTimeLeftAreResentOnTheNewConnection() {
        var waiting = client.acquire(acquire("k", 60, 7));
        fixture.advanceTime(Duration.ofSeconds(1));
        var _ = client.release(release("other", 3));
        fixture.advanceTime(Duration.ofSeconds(3));
        var late = client.release(release("k", 4));
        fixture.advanceTime(GRACE.minusSeconds(3).plus(RECONNECT));

        assertThat(server.peer().requests())
                .containsExactlyInAnyOrder(
                        new Acquire(54, 30, 7, K), new Release(3, Key.of("other")), new Release(4, K));
        server.peer().reply(new Released(4, K), new Granted(5, 7, K));
        assertThat(late).isCompletedWithValue(new ReleaseOutcome.Released());
        assertThat(waiting).isCompletedWithValue(new AcquireOutcome.Granted(5));
    }

    @Test
    void silenceIsToleratedWhileAnAcquireWaitsOrTheClientIsIdle() {
        var waiting = client.acquire(acquire("k", 40, 1));
        fixture.advanceTime(Duration.ofSeconds(44));
        assertThat(silent.isOpen()).isTrue();
        silent.reply(new Granted(5, 1, K));
        assertThat(waiting).isCompletedWithValue(new AcquireOutcome.Granted(5));

        fixture.advanceTime(Duration.ofSeconds(60));
        assertThat(silent.isOpen()).isTrue();
    }
}
