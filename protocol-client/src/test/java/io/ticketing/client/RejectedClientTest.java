package io.ticketing.client;

import static io.ticketing.client.ClientFixture.acquire;
import static io.ticketing.client.ClientFixture.release;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.wire.v03.Handshake;
import io.ticketing.wire.v03.reply.ErrorReply;
import io.ticketing.wire.v03.reply.Granted;
import io.ticketing.wire.v03.reply.NotCurrent;
import io.ticketing.wire.v03.reply.Released;
import io.ticketing.wire.v03.request.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RejectedClientTest {
    private static final Duration PAUSE = Duration.ofSeconds(5);
    private static final Key K = Key.of("k");
    private static final Key PROBE = Key.of("ticketing:keep-alive");

    @AutoClose
    private final ClientFixture fixture = new ClientFixture();

    private final HostPort address = fixture.address("server");
    private final ScriptedServer server = fixture.serve(address);

    @TempDir
    private Path directory;

    private NettyTicketingClient rejectedClient() {
        NettyTicketingClient client = fixture.open(ClientOptions.to(address));
        server.peer().reply(new ErrorReply(ErrorReply.AUTH_FAILED));
        return client;
    }

    private NettyTicketingClient openWith(Path tokenFile) {
        fixture.tokenFile = Optional.of(tokenFile);
        return fixture.open(ClientOptions.to(address));
    }

    private Refusal immediateRefusal(NettyTicketingClient client) {
        var acquire = client.acquire(acquire("k", 60, 1));
        fixture.runDueTasks();
        return ((AcquireOutcome.Refused) acquire.resultNow()).refusal();
    }

    private void assertConnectsWith(String token) {
        server.peers().forEach(Peer::close);
        fixture.advanceTime(PAUSE);
        assertThat(server.peer().isOpen()).isTrue();
        assertThat(server.peer().answer())
                .isEqualTo(Handshake.answer(token.getBytes(UTF_8), ScriptedServer.NONCE.getBytes(UTF_8)));
    }

    @Test
    void acquiresFailAtOnceUntilTheServerAcceptsALaterAttempt() {
        NettyTicketingClient client = rejectedClient();
        fixture.states.clear();
        fixture.advanceTime(PAUSE.minusMillis(10));
        assertThat(server.connections()).isOne();
        fixture.advanceTime(Duration.ofMillis(10));
        server.peer().reply(new ErrorReply(ErrorReply.AUTH_FAILED));
        fixture.advanceTime(PAUSE);
        assertThat(immediateRefusal(client).reason()).isEqualTo(Refusal.Reason.AUTH_FAILED);
        assertThat(server.peer().requests()).containsExactly(new Release(-1, PROBE));

        server.peer().reply(new NotCurrent(-1, PROBE));
        var acquire = client.acquire(acquire("k", 60, 1));
        fixture.advanceTime(Duration.ofSeconds(15));
        server.peer().reply(new Granted(7, 1, Key.of("k")));

        assertThat(acquire).isCompletedWithValue(new AcquireOutcome.Granted(7));
        assertThat(fixture.states).singleElement().isInstanceOf(ConnectionState.Connected.class);
    }

    private void rejectFor(int seconds) {
        for (int i = 0; i < 10 * seconds; i++) {
            fixture.advanceTime(Duration.ofMillis(100));
            if (server.peer().isOpen()) {
                server.peer().reply(new ErrorReply(ErrorReply.AUTH_FAILED));
            }
        }
    }

    private void assertNextAttemptReleases(long fencingToken) {
        fixture.advanceTime(Duration.ofSeconds(1));
        server.peer().reply(new NotCurrent(-1, PROBE));
        assertThat(server.peer().requests()).containsExactly(new Release(-1, PROBE), new Release(fencingToken, K));
        server.peer().reply(new Released(fencingToken, K));
    }

    @Test
    void aReleaseWaitsForTheServerToAcceptTheClient() {
        var release = rejectedClient().release(release("k", 7));
        rejectFor(3);
        assertNextAttemptReleases(7);

        assertThat(release).isCompletedWithValue(new ReleaseOutcome.Released());
    }

    @Test
    void aReleaseThatMeetsTheRejectionIsRepeatedEvenByAClosingClient() {
        NettyTicketingClient client = fixture.open(ClientOptions.to(address));
        var release = client.release(release("k", 7));
        client.close();
        rejectFor(1);
        assertNextAttemptReleases(7);

        assertThat(release).isCompletedWithValue(new ReleaseOutcome.Released());
    }

    @Test
    void aReleaseThatIsNeverAcceptedNamesTheTokenAndTheAttemptsSlowDownAgain() {
        var release = rejectedClient().release(release("k", 7));
        rejectFor(4);
        assertThat(release).isNotDone();
        rejectFor(2);
        assertThat(((ReleaseOutcome.Refused) release.resultNow()).refusal().reason())
                .isEqualTo(Refusal.Reason.AUTH_FAILED);
        int attempts = server.connections();
        assertThat(attempts).isBetween(6, 7);
        rejectFor(10);

        assertThat(server.connections()).isEqualTo(attempts + 2);
    }

    @Test
    void withoutRetriesAReleaseIsRefusedAtOnce() {
        NettyTicketingClient client = fixture.open(ClientOptions.to(address).withoutRetry());
        rejectFor(1);
        var release = client.release(release("k", 7));
        fixture.runDueTasks();

        assertThat(release.resultNow()).isInstanceOf(ReleaseOutcome.Refused.class);
    }

    @Test
    void theReleaseOfALateGrantWaitsAsLongAsItsLease() {
        var overdue = fixture.open(ClientOptions.to(address)).acquire(acquire("k", 0, 1));
        fixture.advanceTime(Duration.ofSeconds(1));
        server.peer().reply(new NotCurrent(-1, PROBE));
        fixture.advanceTime(PAUSE);
        assertThat(overdue).isDone();
        server.peer().reply(new Granted(7, 1, K));
        server.peer().close();
        rejectFor(25);

        assertNextAttemptReleases(7);
    }

    @Test
    void theAttemptsOutlastASilentServerAndEndWithTheClient() {
        NettyTicketingClient client = rejectedClient();
        fixture.advanceTime(Duration.ofSeconds(20));
        assertThat(server.connections()).isEqualTo(3);
        client.close();
        fixture.advanceTime(Duration.ofSeconds(20));

        assertThat(server.peers()).hasSize(3).noneMatch(Peer::isOpen);
    }

    @Test
    void aTokenFileMayAppearAndChangeAndKeepsItsLastUsableContent() throws IOException {
        Path file = directory.resolve("token");
        assertThat(immediateRefusal(openWith(file)).sentence()).contains(file.toString());
        assertThat(server.connections()).isZero();

        Files.writeString(file, "first\n");
        assertConnectsWith("first");
        Files.writeString(file, "second\n");
        assertConnectsWith("second");
        Files.writeString(file, "");
        assertConnectsWith("second");
    }

    @Test
    void aHangingFileSystemTakesOneThreadAndPreventsNoReconnect() throws IOException {
        List<Runnable> hanging = new ArrayList<>();
        fixture.fileReader = hanging::add;
        openWith(Files.writeString(directory.resolve("token"), "first"));

        assertConnectsWith("first");
        assertConnectsWith("first");
        assertThat(hanging).hasSize(1);
    }
}
