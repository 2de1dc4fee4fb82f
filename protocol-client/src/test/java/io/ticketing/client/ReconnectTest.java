package io.ticketing.client;

import static io.ticketing.client.ClientFixture.acquire;
import static io.ticketing.client.ClientFixture.release;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.wire.v03.Handshake;
import io.ticketing.wire.v03.reply.ErrorReply;
import io.ticketing.wire.v03.reply.Granted;
import io.ticketing.wire.v03.reply.LeaderChanged;
import io.ticketing.wire.v03.reply.Moved;
import io.ticketing.wire.v03.reply.NotCurrent;
import io.ticketing.wire.v03.request.Acquire;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ReconnectTest {
    private static final Key K = Key.of("k");

    @AutoClose
    private final ClientFixture fixture = new ClientFixture();

    private final HostPort a = fixture.address("a");
    private final HostPort b = fixture.address("b");

    @Test
    void afterALostConnectionTheAddressThatWorkedIsTriedFirst() {
        try (ClientFixture own = new ClientFixture()) {
            HostPort host = own.address("two-addresses");
            own.open(ClientOptions.to(host));
            ScriptedServer second = own.serve(host);
            own.advanceTime(Duration.ofSeconds(2));

            second.peer().close();
            own.advanceTime(Duration.ofSeconds(1));

            assertThat(own.failuresAtDialling).containsExactly(0, 1, 1);
        }
    }

    @Test
    void thePausesBetweenFailedAttemptsDoubleFrom100MillisTo3200() {
        fixture.open(ClientOptions.to(a));
        fixture.advanceTime(Duration.ofSeconds(13));

        assertThat(fixture.pausesMillis).startsWith(100L, 200L, 400L, 800L, 1_600L, 3_200L, 3_200L);
    }

    @Test
    void aThrowingListenerStopsNeitherRequestsNorReconnects() {
        ScriptedServer server = fixture.serve(a);
        NettyTicketingClient client = fixture.open(ClientOptions.to(a).withOnConnection(state -> {
            if (state instanceof ConnectionState.Waiting) {
                throw new IllegalStateException("of the listener");
            }
        }));
        var cut = client.acquire(acquire("k", 0, 1));
        fixture.runDueTasks();

        server.peer().close();
        fixture.advanceTime(Duration.ofSeconds(1));

        assertThat(cut).isDone();
        assertThat(client.connection()).isInstanceOf(ConnectionState.Connected.class);
    }

    @Test
    void aSessionUnderASecondCountsAsFailedAndALongerOneStartsAfresh() {
        ScriptedServer server = fixture.serve(a);
        fixture.open(ClientOptions.to(a));
        server.peer().close();
        fixture.advanceTime(Duration.ofMillis(100));
        server.peer().close();
        fixture.advanceTime(Duration.ofMillis(1_300));
        server.peer().close();

        assertThat(fixture.pausesMillis).containsExactly(100L, 200L, 100L);
    }

    @Test
    void aRequestWithoutConnectionWaitsForOneAndIsSent() {
        NettyTicketingClient client = fixture.open(ClientOptions.to(a));
        var acquire = client.acquire(acquire("k", 0, 1));
        fixture.advanceTime(Duration.ofMillis(500));
        ScriptedServer server = fixture.serve(a);
        fixture.advanceTime(Duration.ofSeconds(1));

        server.peer().reply(new Granted(1, 1, K));
        assertThat(acquire).isCompletedWithValue(new AcquireOutcome.Granted(1));
    }

    @Test
    void aRequestWithoutConnectionIsRefusedWhenItsTimeIsOver() {
        NettyTicketingClient client = fixture.open(ClientOptions.to(a));
        var acquire = client.acquire(acquire("k", 0, 1));
        fixture.advanceTime(Duration.ofMillis(1_990));
        assertThat(acquire).isNotDone();
        fixture.advanceTime(Duration.ofMillis(20));

        Refusal refusal = ((AcquireOutcome.Refused) acquire.join()).refusal();
        assertThat(refusal.reason()).isEqualTo(Refusal.Reason.NO_CONNECTION);
        assertThat(refusal.sentence()).contains(a.toString());
    }

    @Test
    void aRedirectToAnAddressOfTheListIsFollowedAtOnceWithTheSameOwner() {
        ScriptedServer follower = fixture.serve(a);
        ScriptedServer leader = fixture.serve(b);
        NettyTicketingClient client = fixture.open(to(a, b));
        var acquire = client.acquire(acquire("k", 0, 6));
        var release = client.release(release("k", 2));
        fixture.runDueTasks();
        follower.peer().reply(new Moved(b.toString()));

        assertThat(leader.peer().requests()).contains(new Acquire(0, 30, 6, K)).hasSize(2);
        leader.peer().reply(new Granted(1, 6, K), new NotCurrent(2, K));
        assertThat(acquire).isCompletedWithValue(new AcquireOutcome.Granted(1));
        assertThat(release).isCompletedWithValue(new ReleaseOutcome.NotCurrent());
        assertThat(fixture.pausesMillis).isEmpty();
    }

    @Test
    void aRedirectToNoAddressAtAllIsRefused() {
        ScriptedServer follower = fixture.serve(a);
        NettyTicketingClient client = fixture.open(ClientOptions.to(a));
        var acquire = client.acquire(acquire("k", 5, 6));
        fixture.runDueTasks();
        follower.peer().reply(new Moved("host:99999"));

        assertThat(((AcquireOutcome.Refused) acquire.join()).refusal().reason()).isEqualTo(Refusal.Reason.NO_LEADER);
    }

    @Test
    void nodesThatRedirectInCirclesAreAFailureAfterOneRound() {
        ScriptedServer first = fixture.serve(a);
        ScriptedServer second = fixture.serve(b);
        NettyTicketingClient client = fixture.open(to(a, b));
        var _ = client.acquire(acquire("k", 5, 6));
        fixture.runDueTasks();
        first.peer().reply(new Moved(b.toString()));
        second.peer().reply(new Moved(a.toString()));
        first.peer().reply(new Moved(b.toString()));

        assertThat(fixture.pausesMillis).containsExactly(100L);
    }

    @Test
    void theNextConnectionGoesToTheAnnouncedLeader() {
        ScriptedServer first = fixture.serve(a);
        ScriptedServer leader = fixture.serve(b);
        fixture.open(to(a, b));
        first.peer().reply(new LeaderChanged(b.toString()));
        assertThat(first.peer().isOpen()).isTrue();
        first.peer().close();
        fixture.advanceTime(Duration.ofMillis(100));

        assertThat(leader.connections()).isEqualTo(1);
        assertThat(fixture.states)
                .filteredOn(ConnectionState.Waiting.class::isInstance)
                .singleElement()
                .satisfies(state ->
                        assertThat(((ConnectionState.Waiting) state).address()).isEqualTo(a));
    }

    @Test
    void theHandshakeIsAnsweredWithTheDigestAndRequestsFollowBehindIt() {
        ScriptedServer server = fixture.serve(a);
        fixture.open(ClientOptions.to(a).withClientToken(ClientToken.of("secret")));

        assertThat(server.peer().answer()).isEqualTo(Handshake.answer(bytes("secret"), bytes(ScriptedServer.NONCE)));
        assertThat(fixture.states).last().isInstanceOf(ConnectionState.Connected.class);
    }

    @Test
    void aRefusedTokenEndsAllRequests() {
        ScriptedServer server = fixture.serve(a);
        NettyTicketingClient client = fixture.open(ClientOptions.to(a));
        var sent = client.acquire(acquire("k", 5, 1));
        fixture.runDueTasks();
        server.peer().reply(new ErrorReply(ErrorReply.AUTH_FAILED));
        var later = client.acquire(acquire("k", 5, 2));
        fixture.runDueTasks();

        for (var future : List.of(sent, later)) {
            assertThat(((AcquireOutcome.Refused) future.join()).refusal().reason())
                    .isEqualTo(Refusal.Reason.AUTH_FAILED);
        }
        assertThat(server.connections()).isEqualTo(1);
        assertThat(client.connection()).isInstanceOf(ConnectionState.Rejected.class);
    }

    @Test
    void oneNodeThatRefusesTheTokenIsPassedOver() {
        ScriptedServer odd = fixture.serve(a);
        ScriptedServer sound = fixture.serve(b);
        NettyTicketingClient client = fixture.open(to(a, b, fixture.address("c")));
        var acquire = client.acquire(acquire("k", 0, 1));
        fixture.runDueTasks();
        odd.peer().reply(new ErrorReply(ErrorReply.AUTH_FAILED));
        fixture.advanceTime(Duration.ofMillis(100));

        sound.peer().reply(new Granted(1, 1, K));
        assertThat(acquire).isCompletedWithValue(new AcquireOutcome.Granted(1));
    }

    @Test
    void whenMostNodesRefuseTheTokenTheClientIsRejectedThoughAnotherIsDown() {
        List<ScriptedServer> refusing = List.of(fixture.serve(a), fixture.serve(b));
        NettyTicketingClient client = fixture.open(to(a, fixture.address("down"), b));
        var acquire = client.acquire(acquire("k", 60, 1));
        for (ScriptedServer server : refusing) {
            fixture.advanceTime(Duration.ofMillis(500));
            server.peer().reply(new ErrorReply(ErrorReply.AUTH_FAILED));
        }

        assertThat(((AcquireOutcome.Refused) acquire.getNow(null)).refusal().reason())
                .isEqualTo(Refusal.Reason.AUTH_FAILED);
        assertThat(client.connection()).isInstanceOf(ConnectionState.Rejected.class);
    }

    @Test
    void aRequestWithoutAConnectionReportsTheRejectedTokenAndNotTheNodesThatAreDown() {
        ScriptedServer odd = fixture.serve(a);
        NettyTicketingClient client = fixture.open(to(a, b, fixture.address("c")));
        var acquire = client.acquire(acquire("k", 0, 1));
        fixture.advanceTime(Duration.ofMillis(900));
        odd.greetingWith("").peer().reply(new ErrorReply(ErrorReply.AUTH_FAILED));
        fixture.advanceTime(Duration.ofMillis(1_200));

        assertThat(((AcquireOutcome.Refused) acquire.getNow(null)).refusal().reason())
                .isEqualTo(Refusal.Reason.AUTH_FAILED);
    }

    @Test
    void standbyConnectionsReconnectAfterARejectionAndRestWhileTheClientIsRejected() {
        ScriptedServer first = fixture.serve(a);
        ScriptedServer second = fixture.serve(b);
        NettyTicketingClient client = fixture.open(to(a, b));
        Peer working = first.peer();
        client.openStandbyConnections();
        fixture.runDueTasks();
        second.peer().reply(new ErrorReply(ErrorReply.AUTH_FAILED));
        fixture.advanceTime(Duration.ofMillis(100));
        Peer standby = second.peer();
        assertThat(standby.isOpen()).isTrue();

        working.reply(new ErrorReply(ErrorReply.AUTH_FAILED));
        fixture.advanceTime(Duration.ofMillis(100));
        second.peer().reply(new ErrorReply(ErrorReply.AUTH_FAILED));
        assertThat(standby.isOpen()).isFalse();

        fixture.advanceTime(Duration.ofSeconds(5));
        assertThat(second.peer().isOpen()).isFalse();
        first.peer().reply(new NotCurrent(-1, KeepAliveTimer.PROBE.keys().first()));
        assertThat(second.peer().isOpen()).isTrue();
    }

    @Test
    void aLongSessionClearsEarlierRejections() {
        ScriptedServer first = fixture.serve(a);
        ScriptedServer second = fixture.serve(b);
        HostPort c = fixture.address("c");
        ScriptedServer third = fixture.serve(c);
        NettyTicketingClient client = fixture.open(to(a, b, c));
        first.peer().reply(new ErrorReply(ErrorReply.AUTH_FAILED));
        fixture.advanceTime(Duration.ofSeconds(2));
        second.peer().close();
        fixture.advanceTime(Duration.ofMillis(100));
        third.peer().reply(new ErrorReply(ErrorReply.AUTH_FAILED));
        fixture.advanceTime(Duration.ofSeconds(1));

        assertThat(client.connection()).isInstanceOf(ConnectionState.Connected.class);
    }

    @Test
    void aRequestCompletesAlthoughItsTapThrows() {
        ScriptedServer server = fixture.serve(a);
        WireTap broken = new WireTap() {
            @Override
            public void sent(byte[] frame) {
                throw new IllegalStateException("of the tap");
            }

            @Override
            public void received(byte[] frame) {
                throw new IllegalStateException("of the tap");
            }
        };
        var acquire = fixture.open(ClientOptions.to(a)).acquire(acquire("k", 5, 1), broken);
        fixture.runDueTasks();
        server.peer().reply(new Granted(1, 1, K));

        assertThat(acquire).isCompletedWithValue(new AcquireOutcome.Granted(1));
    }

    @Test
    void aClientThatIsClosedWhileItConnectsStaysClosed() {
        ScriptedServer server = fixture.serve(a).greetingWith("");
        NettyTicketingClient client = fixture.open(ClientOptions.to(a));
        client.close();
        fixture.advanceTime(Duration.ofSeconds(15));

        assertThat(client.connection()).isInstanceOf(ConnectionState.Closed.class);
        assertThat(server.connections()).isEqualTo(1);
        assertThat(server.peer().isOpen()).isFalse();
    }

    @Test
    void aClientThatIsClosedBetweenAttemptsTriesNoMore() {
        NettyTicketingClient client = fixture.open(ClientOptions.to(a));
        client.close();
        ScriptedServer server = fixture.serve(a);
        fixture.advanceTime(Duration.ofSeconds(5));

        assertThat(server.connections()).isZero();
    }

    private static ClientOptions to(HostPort... addresses) {
        return ClientOptions.to(addresses[0]).withAddresses(List.of(addresses));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
