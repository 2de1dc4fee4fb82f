package io.ticketing.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import io.ticketing.protocol.HostPort;
import io.ticketing.tls.ClientTls;
import io.ticketing.tls.TlsFailure;
import io.ticketing.tls.TlsSetup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests a TLS client against servers whose TLS handshake fails. Failures that may be temporary are retried. */
class TlsHandshakeTest {
    @AutoClose
    private final ClientFixture fixture = new ClientFixture();

    private final HostPort address = fixture.address("server");
    private final ScriptedServer server = fixture.serve(address).greetingWith("");
    private final NettyTicketingClient client =
            fixture.open(ClientOptions.to(address).withTls(new ClientTls.Insecure()));

    @Test
    void aServerThatHangsInTheHandshakeIsLeftAfterTenSecondsAndTriedAgain() {
        fixture.advanceTime(Duration.ofMillis(9_990));
        assertThat(server.peer().isOpen()).isTrue();
        fixture.advanceTime(Duration.ofMillis(20));

        assertThat(server.peer().isOpen()).isFalse();
        assertThat(waitingReason())
                .contains(address.toString(), "did not finish the TLS handshake within 10 s", "Check host and port");
        fixture.advanceTime(Duration.ofMillis(200));
        assertThat(server.connections()).isEqualTo(2);
    }

    @Test
    void aServerThatHangsUpInTheHandshakeIsTriedAgain() {
        server.peer().close();

        assertThat(waitingReason())
                .contains(address.toString(), "closed the connection during the TLS handshake", "without TLS");
        fixture.advanceTime(Duration.ofMillis(200));
        assertThat(server.connections()).isEqualTo(2);
    }

    @Test
    void aFailedWriteDuringTheHandshakeIsNotARejection() {
        EmbeddedChannel channel = new EmbeddedChannel(new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
                ReferenceCountUtil.release(message);
                promise.setFailure(new IOException("Datenübergabe unterbrochen"));
            }
        });
        SslHandler tls = ((TlsSetup.Ready) TlsSetup.of(new ClientTls.Insecure()))
                .context()
                .newHandler(channel.alloc());
        channel.pipeline().addLast(tls);
        var handshake = tls.handshakeFuture();

        assertThat(handshake.cause()).isInstanceOf(SSLException.class);
        Object event = new SslHandshakeCompletionEvent(handshake.cause());
        assertThat(TlsFailure.sentence(address, event)).isEmpty();
        assertThat(TlsFailure.cutOff(address, event)).isPresent();
    }

    @Test
    void aServerThatAnswersInPlainTextIsTriedAgainSlowly() {
        server.peer().send("ticketing 4f1c2a9b8d7e6f50\n".getBytes(StandardCharsets.US_ASCII));
        fixture.advanceTime(Duration.ofSeconds(5));

        assertThat(client.connection()).isInstanceOfSatisfying(ConnectionState.Rejected.class, rejected -> {
            assertThat(rejected.refusal().reason()).isEqualTo(Refusal.Reason.TLS);
            assertThat(rejected.refusal().sentence()).contains(address.toString(), "answers without TLS");
        });
        assertThat(server.connections()).isEqualTo(2);
    }

    @Test
    void aRequestThatTimesOutDuringTheHandshakeReportsTheHandshake() {
        var acquire = client.acquire(ClientFixture.acquire("k", 0, 1));
        fixture.advanceTime(Duration.ofSeconds(3));

        Refusal refusal = ((AcquireOutcome.Refused) acquire.join()).refusal();
        assertThat(refusal.reason()).isEqualTo(Refusal.Reason.NO_CONNECTION);
        assertThat(refusal.sentence()).contains(List.of(address).toString(), "TLS handshake has not finished yet");
    }

    @Test
    void withoutTlsATimedOutRequestMentionsTls() {
        NettyTicketingClient plain = fixture.open(ClientOptions.to(address));
        var acquire = plain.acquire(ClientFixture.acquire("k", 0, 1));
        fixture.advanceTime(Duration.ofSeconds(3));

        assertThat(((AcquireOutcome.Refused) acquire.join()).refusal().sentence())
                .contains("Connect with TLS");
    }

    private String waitingReason() {
        return ((ConnectionState.Waiting) fixture.states.getLast()).reason();
    }
}
