package io.ticketing.client;

import static io.ticketing.client.ClientFixture.acquire;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.wire.Channels;
import io.ticketing.wire.v04.Handshake;
import io.ticketing.wire.v04.ReplyEncoder;
import io.ticketing.wire.v04.RequestDecoder;
import io.ticketing.wire.v04.ServerHello;
import io.ticketing.wire.v04.WireLimits;
import io.ticketing.wire.v04.reply.ErrorCode;
import io.ticketing.wire.v04.reply.ErrorReply;
import io.ticketing.wire.v04.reply.Granted;
import io.ticketing.wire.v04.reply.LeaderChanged;
import io.ticketing.wire.v04.reply.Moved;
import io.ticketing.wire.v04.reply.Reply;
import io.ticketing.wire.v04.reply.TimedOut;
import io.ticketing.wire.v04.request.Acquire;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a client finds the leader on wire protocol 0.4. */
class Nodes04Test {
    private static final IdentityFingerprint IDENTITY = IdentityFingerprint.parse("ab".repeat(32));

    @AutoClose
    private final ClientFixture fixture = new ClientFixture();

    private final List<HostPort> addresses =
            List.of(fixture.address("one"), fixture.address("two"), fixture.address("three"));
    private final List<ScriptedServer> nodes =
            addresses.stream().map(address -> fixture.serve(address)).toList();
    private NettyTicketingClient client;

    @BeforeEach
    void connectToTheFirst() {
        for (int slot = 0; slot < nodes.size(); slot++) {
            nodes.get(slot).greetingWith(hello(new ServerHello(true, slot, new byte[16])));
        }
        client = fixture.open(
                ClientOptions.to(addresses.getFirst()).withAddresses(addresses).withIdentity(Optional.of(IDENTITY)));
        accept(0);
    }

    @Test
    void aNodeWithoutALeaderIsAskedAgain() {
        var acquire = send("k", 5);
        reply(0, new ErrorReply(1, ErrorCode.NO_LEADER));
        assertThat(acquire).isNotDone();
        fixture.advanceTime(Duration.ofMillis(50));

        assertThat(requests(0)).containsExactly(asked(1, "k", 5), asked(2, "k", 5));
        reply(0, new Granted(2, 9));
        assertThat(acquire).isCompletedWithValue(new AcquireOutcome.Granted(9));
    }

    @Test
    void repeatedRetriesDoNotLeak() {
        var acquire = new PendingAcquire(ClientFixture.acquire("k", 5, 1), WireTap.NONE, 0, 0);
        List<CompletableFuture<Void>> timers =
                Stream.generate(CompletableFuture<Void>::new).limit(3).toList();

        timers.forEach(acquire::setTimer);

        assertThat(timers).extracting(CompletableFuture::isCancelled).containsExactly(true, true, false);
        assertThat(acquire.future.getNumberOfDependents()).isOne();
        acquire.completeTimedOut();
        assertThat(timers.getLast()).isCancelled();
    }

    @Test
    void aRequestBetweenTwoTriesEndsWhenTheClientIsClosed() {
        var acquire = send("k", 5);
        reply(0, new ErrorReply(1, ErrorCode.NO_LEADER));
        client.close();

        assertThat(acquire).isCompletedWithValue(new AcquireOutcome.Refused(Dispatcher.closed()));
    }

    @Test
    void aRequestThatNobodyServesIsRefusedWhenItsTimeIsOver() {
        client = fixture.open(ClientOptions.to(addresses.getFirst()).withIdentity(Optional.of(IDENTITY)));
        accept(0);
        var acquire = send("k", 0);
        for (int id = 1; !acquire.isDone() && id < 100; id++) {
            if (nodes.getFirst().connections() == 2 && requests(0).size() == id) {
                reply(0, new ErrorReply(id, ErrorCode.NOT_ACTIVE));
            }
            fixture.advanceTime(Duration.ofMillis(50));
        }

        assertThat(acquire).isDone();
        assertThat(((AcquireOutcome.Refused) acquire.join()).refusal().reason()).isEqualTo(Refusal.Reason.NOT_ACTIVE);
    }

    @Test
    void aNodeThatRefusesForASecondIsLeftForTheNextAndNothingIsInDoubt() {
        var acquire = send("k", 5);
        for (int id = 1; nodes.get(1).connections() == 0 && id < 100; id++) {
            reply(0, new ErrorReply(id, ErrorCode.NO_LEADER));
            fixture.advanceTime(Duration.ofMillis(50));
        }

        assertThat(nodes.get(0).peer().isOpen()).isFalse();
        accept(1);
        assertThat(requests(1)).containsExactly(asked(1, "k", 4));
        reply(1, new TimedOut(1));
        assertThat(acquire).isCompletedWithValue(new AcquireOutcome.TimedOut());
    }

    @Test
    void aWaiterKeepsItsPlaceAtANodeThatRefusedItBeforeBecomingTheLeader() {
        var acquire = send("k", 60);
        reply(0, new ErrorReply(1, ErrorCode.NO_LEADER));
        passMillis(1_500);

        assertThat(nodes.get(0).peer().isOpen()).isTrue();
        reply(0, new Granted(2, 9));
        assertThat(acquire).isCompletedWithValue(new AcquireOutcome.Granted(9));
    }

    @Test
    void oneRefusalLongAfterAnElectionDoesNotCostAWaiterItsPlace() {
        var acquire = send("k", 60);
        reply(0, new ErrorReply(1, ErrorCode.NO_LEADER));
        passMillis(7_000);

        var _ = send("other", 5);
        reply(0, new ErrorReply(3, ErrorCode.NO_LEADER));
        passMillis(500);

        assertThat(nodes.get(0).peer().isOpen()).isTrue();
        reply(0, new Granted(2, 9));
        assertThat(acquire).isCompletedWithValue(new AcquireOutcome.Granted(9));
    }

    @ParameterizedTest
    @ValueSource(ints = {3_000, 7_000, 20_000})
    void aNodeThatIsSlowToRefuseIsLeftAtItsSecondRefusal(int refusalMillis) {
        var _ = send("k", 60);
        reply(0, new ErrorReply(1, ErrorCode.NO_LEADER));
        passMillis(refusalMillis);
        assertThat(nodes.get(0).peer().isOpen()).isTrue();
        reply(0, new ErrorReply(2, ErrorCode.NO_LEADER));
        passMillis(250);

        assertThat(nodes.get(0).peer().isOpen()).isFalse();
    }

    private void passMillis(int millis) {
        for (int passed = 0; passed < millis; passed += 50) {
            fixture.advanceTime(Duration.ofMillis(50));
        }
    }

    @Test
    void aNodeThatServesInBetweenIsNotLeft() {
        var _ = send("k", 60);
        for (int id = 1; id < 100; id += 2) {
            reply(0, new ErrorReply(id, ErrorCode.NO_LEADER));
            var _ = send("other", 0);
            reply(0, new TimedOut(id + 1));
            fixture.advanceTime(Duration.ofMillis(50));
        }

        assertThat(nodes.get(0).peer().isOpen()).isTrue();
    }

    @Test
    void aRedirectedRequestGoesToTheLeaderAndOtherRequestsStillGetTheirReplies() {
        var moved = send("a", 5);
        var answered = send("b", 5);
        reply(0, new Moved(1, 2));
        assertThat(nodes.get(0).peer().isOpen()).isTrue();
        reply(0, new TimedOut(2));
        assertThat(answered).isCompletedWithValue(new AcquireOutcome.TimedOut());

        accept(2);
        assertThat(requests(2)).containsExactly(asked(1, "a", 5));
        reply(2, new Granted(1, 7));
        assertThat(moved).isCompletedWithValue(new AcquireOutcome.Granted(7));
    }

    @Test
    void switchingNodesWaitsOnlyBrieflyForOutstandingReplies() {
        var _ = send("a", 5);
        var unanswered = send("b", 5);
        reply(0, new Moved(1, 2));
        var later = send("c", 5);
        fixture.advanceTime(Duration.ofMillis(210));
        accept(2);

        assertThat(requests(2)).containsExactlyInAnyOrder(asked(1, "a", 5), asked(2, "c", 5), asked(3, "b", 5));
        reply(2, new Granted(2, 7), new TimedOut(3));
        assertThat(later).isCompletedWithValue(new AcquireOutcome.Granted(7));
        assertThat(unanswered.join()).isInstanceOf(AcquireOutcome.Unknown.class);
    }

    @Test
    void aLeaderThatIsNotKnownYetIsAskedForAgain() {
        var _ = send("k", 5);
        reply(0, new Moved(1, WireLimits.NO_SLOT));
        fixture.advanceTime(Duration.ofMillis(50));

        assertThat(requests(0)).hasSize(2);
    }

    @Test
    void theClientLeavesASilentLeaderWhenAnotherNodeAnnouncesANewOne() {
        var unanswered = send("a", 5);
        Peer silent = nodes.get(0).peer();
        client.openStandbyConnections();
        fixture.runDueTasks();
        accept(1);
        reply(1, new LeaderChanged(0));
        reply(1, new LeaderChanged(2));
        var later = send("b", 5);
        assertThat(silent.isOpen()).isTrue();
        fixture.advanceTime(Duration.ofMillis(210));
        assertThat(silent.isOpen()).isFalse();

        accept(2);
        assertThat(requests(2)).containsExactlyInAnyOrder(asked(1, "b", 5), asked(2, "a", 5));
        reply(2, new Granted(1, 7), new Granted(2, 8));
        assertThat(later).isCompletedWithValue(new AcquireOutcome.Granted(7));
        assertThat(unanswered).isCompletedWithValue(new AcquireOutcome.Granted(8));
    }

    @Test
    void aClientThatPausesBetweenAttemptsGoesToTheNextLeaderAtOnce() {
        Peer leader = nodes.get(0).peer();
        client.openStandbyConnections();
        fixture.runDueTasks();
        accept(1);
        reply(1, new LeaderChanged(0));
        leader.close();
        assertThat(fixture.states.getLast()).isInstanceOf(ConnectionState.Waiting.class);
        assertThat(nodes.get(2).connections()).isEqualTo(1);

        reply(1, new LeaderChanged(2));

        assertThat(nodes.get(2).connections()).isEqualTo(2);
        accept(2);
        var _ = send("k", 5);
        assertThat(requests(2)).containsExactly(asked(1, "k", 5));
        fixture.advanceTime(Duration.ofSeconds(1));
        assertThat(nodes.get(1).connections()).isEqualTo(1);
    }

    @Test
    void theFirstLeaderAnnouncementOnAStandbyConnectionIsIgnored() {
        Peer working = nodes.get(0).peer();
        client.openStandbyConnections();
        fixture.runDueTasks();
        accept(1);
        reply(1, new LeaderChanged(2));
        fixture.advanceTime(Duration.ofSeconds(1));

        assertThat(working.isOpen()).isTrue();
    }

    private CompletableFuture<AcquireOutcome> send(String key, int waitSeconds) {
        CompletableFuture<AcquireOutcome> outcome = client.acquire(acquire(key, waitSeconds, 1));
        fixture.runDueTasks();
        return outcome;
    }

    private static Acquire asked(long id, String key, int waitSeconds) {
        return new Acquire(id, waitSeconds, 30, KeySet.of(Key.of(key)));
    }

    private void accept(int slot) {
        nodes.get(slot).peer().send(new byte[] {1});
    }

    private void reply(int slot, Reply... replies) {
        ByteBuf frames = Unpooled.buffer();
        for (Reply reply : replies) {
            ReplyEncoder.encode(reply, frames);
        }
        nodes.get(slot).peer().send(ByteBufUtil.getBytes(frames));
    }

    private List<Object> requests(int slot) {
        byte[] all = nodes.get(slot).peer().received();
        return Channels.decode(new RequestDecoder(), Arrays.copyOfRange(all, Handshake.ANSWER_BYTES, all.length));
    }

    private static String hello(ServerHello hello) {
        ByteBuf out = Unpooled.buffer();
        hello.write(out);
        return out.toString(StandardCharsets.ISO_8859_1);
    }
}
