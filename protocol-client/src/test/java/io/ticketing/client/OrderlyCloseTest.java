package io.ticketing.client;

import static io.ticketing.client.ClientFixture.acquire;
import static io.ticketing.client.ClientFixture.release;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.wire.v03.reply.Granted;
import io.ticketing.wire.v03.reply.KeepAlive;
import io.ticketing.wire.v03.reply.Released;
import io.ticketing.wire.v03.request.Release;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class OrderlyCloseTest {
    private static final Key K = Key.of("k");
    private static final ConnectionState CLOSED = new ConnectionState.Closed();

    @AutoClose
    private final ClientFixture fixture = new ClientFixture();

    private final HostPort address = fixture.address("server");
    private final ScriptedServer server = fixture.serve(address);
    private final NettyTicketingClient client = fixture.open(ClientOptions.to(address));
    private final Peer first = server.peer();

    private void assertClosesAfterReleasing(long fencingToken) {
        assertThat(server.peer().requests()).containsExactly(new Release(fencingToken, K));
        assertThat(client.connection()).isNotEqualTo(CLOSED);
        server.peer().reply(new Released(fencingToken, K));
        assertThat(client.connection()).isEqualTo(CLOSED);
        assertThat(server.peer().isOpen()).isFalse();
    }

    @Test
    void anIdleClientClosesAtOnce() {
        client.close();

        assertThat(first.isOpen()).isFalse();
    }

    @Test
    void aGrantOnItsWayIsReleasedOverANewConnectionAndNoAcquireIsRepeated() {
        var granted = client.acquire(acquire("k", 60, 1));
        var queued = client.acquire(acquire("k", 60, 2));
        client.close();
        assertThat(fixture.hasEndedOutput()).isTrue();
        first.reply(new Granted(7, 1, K));
        first.close();

        assertClosesAfterReleasing(7);
        assertThat(granted.getNow(null)).isInstanceOf(AcquireOutcome.Unknown.class);
        assertThat(queued.getNow(null)).isInstanceOf(AcquireOutcome.Unknown.class);
    }

    @Test
    void theGrantOfAnOverdueAcquireIsReleasedToo() {
        var overdue = client.acquire(acquire("k", 0, 1));
        fixture.advanceTime(ofSeconds(1));
        first.reply(new KeepAlive());
        fixture.advanceTime(ofSeconds(5));
        assertThat(overdue).isDone();
        client.close();
        first.reply(new Granted(7, 1, K));
        first.close();

        assertClosesAfterReleasing(7);
    }

    @Test
    void aReleaseThatNobodyAwaitsIsFinished() {
        var _ = client.release(release("k", 7));
        client.close();

        assertClosesAfterReleasing(7);
    }

    @Test
    void aReleaseStillGetsItsConnectionButAnAcquireDoesNot() {
        first.close();
        var _ = client.acquire(acquire("k", 60, 1));
        var _ = client.release(release("k", 7));
        client.close();
        fixture.advanceTime(ofMillis(100));

        assertClosesAfterReleasing(7);
    }

    @Test
    void aReleaseThatHandsTheKeyToTheSameClientIsAnsweredFirst() {
        var _ = client.acquire(acquire("k", 60, 1));
        var release = client.release(release("k", 7));
        client.close();
        assertThat(fixture.hasEndedOutput()).isFalse();
        first.reply(new Released(7, K), new Granted(8, 1, K));
        assertThat(fixture.hasEndedOutput()).isTrue();
        first.close();

        assertThat(release).isCompletedWithValue(new ReleaseOutcome.Released());
        assertClosesAfterReleasing(8);
    }

    @Test
    void aServerThatKeepsTheConnectionOpenGetsNoKeepAliveAndStillGetsTheRelease() {
        var _ = client.acquire(acquire("k", 60, 1));
        fixture.advanceTime(ofSeconds(5));
        int sent = first.received().length;
        client.close();
        first.reply(new Granted(7, 1, K));
        fixture.advanceTime(ofSeconds(3));

        assertThat(first.received()).hasSize(sent);
        assertClosesAfterReleasing(7);
    }

    @Test
    void aSilentServerDelaysClosingByFiveSeconds() {
        var _ = client.acquire(acquire("k", 60, 1));
        var release = client.release(release("k", 7));
        client.close();
        fixture.advanceTime(ofSeconds(1));
        assertThat(fixture.hasEndedOutput()).isTrue();
        fixture.advanceTime(ofSeconds(4));

        assertThat(client.connection()).isEqualTo(CLOSED);
        assertThat(release.getNow(null)).isInstanceOf(ReleaseOutcome.Unknown.class);
    }
}
