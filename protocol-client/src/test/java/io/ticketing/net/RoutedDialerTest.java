package io.ticketing.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.util.concurrent.Future;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.HostPort;
import io.ticketing.testing.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test plays the proxy itself, byte by byte. */
@Timeout(60)
class RoutedDialerTest {
    private static final HostPort FAR = new HostPort("db7.invalid", 5225);
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final HexFormat HEX = HexFormat.of();

    private final EventLoopGroup group = EventLoops.single("routed-dialer-test");
    private final CompletableFuture<String> firstRead = new CompletableFuture<>();
    private ServerSocket port;
    private HostPort near;

    @BeforeEach
    void listen() throws IOException {
        port = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"));
        near = new HostPort("127.0.0.1", port.getLocalPort());
    }

    @AfterEach
    void stop() throws IOException {
        var _ = group.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        port.close();
    }

    /** The reader goes to the head of the pipeline, as a TLS handler does. */
    private Future<?> dial(Route route, Duration timeout) {
        return new RoutedDialer(route).dial(group.next(), FAR, 0, timeout, new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel channel) {
                channel.pipeline().addFirst(new SimpleChannelInboundHandler<ByteBuf>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
                        firstRead.complete(RoutedDialer.serverOf(channel).orElseThrow() + " "
                                + bytes.toString(StandardCharsets.US_ASCII));
                    }
                });
            }
        });
    }

    private static String exchange(Socket client, int length, String reply) throws IOException {
        String request = HEX.formatHex(client.getInputStream().readNBytes(length));
        client.getOutputStream().write(HEX.parseHex(reply));
        return request;
    }

    private static Problem problemOf(Future<?> dialling) throws InterruptedException {
        return ((ProblemException) dialling.await().cause()).problem();
    }

    @Test
    void theProxyGetsTheNameAndBytesThatArriveWithItsReplyEnterAtTheHead() throws Exception {
        Future<?> dialling = dial(Route.socks(near), LONG);
        try (Socket client = port.accept()) {
            assertThat(exchange(client, 3, "0500")).isEqualTo("050100");
            assertThat(exchange(client, 18, "05000001000000000000" + "6869"))
                    .isEqualTo("050100030b" + HEX.formatHex(FAR.host().getBytes(StandardCharsets.US_ASCII)) + "1469");

            assertThat(firstRead.get()).isEqualTo("db7.invalid:5225 hi");
            assertThat(dialling.await().isSuccess()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "05ff, , socks.password",
        "48545450, , socks.other",
        "'', , socks.other",
        "0500, '', socks.failed",
        "0500, 05040001000000000000, socks.failed",
        "0500, 05050001000000000000, socks.refused",
        "0500, 05020001000000000000, socks.forbidden"
    })
    void eachFailureOfAProxyHasItsOwnMessage(String greeting, String reply, String code) throws Exception {
        Future<?> dialling = dial(Route.socks(near), LONG);
        try (Socket client = port.accept()) {
            exchange(client, 3, greeting);
            if (reply != null) {
                exchange(client, 18, reply);
            }
        }

        assertThat(problemOf(dialling).code()).isEqualTo(code);
    }

    @Test
    @Tag("slow")
    void aSilentProxyTimesOut() throws Exception {
        assertThat(problemOf(dial(Route.socks(near), Duration.ofSeconds(1))))
                .isEqualTo(Problem.of("socks.silent", near));
    }

    @Test
    void cancellingClosesTheConnectionToTheProxy() throws Exception {
        Future<?> dialling = dial(Route.socks(near), LONG);
        try (Socket client = port.accept()) {
            exchange(client, 3, "");
            dialling.cancel(false);

            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void aClosedProxyOrForwardedPortIsNotBlamedOnTheServer() throws Exception {
        HostPort closed = TestPorts.next();

        assertThat(problemOf(dial(Route.socks(closed), LONG)).code()).isEqualTo("socks.unreachable");
        assertThat(problemOf(dial(address -> CompletableFuture.completedFuture(new Hop.Direct(closed)), LONG))
                        .code())
                .isEqualTo("forward.unreachable");
    }

    @Test
    void aForwardedPortThatOpensLaterIsUsedUnderTheServersName() throws Exception {
        CompletableFuture<Hop> hop = new CompletableFuture<>();
        var _ = dial(address -> hop, LONG);
        hop.complete(new Hop.Direct(near));
        try (Socket client = port.accept()) {
            exchange(client, 0, "6869");

            assertThat(firstRead.get()).isEqualTo("db7.invalid:5225 hi");
        }
    }

    @Test
    void theProblemOfARouteIsTheReasonEvenIfTheRouteThrows() throws Exception {
        Problem problem = Problem.verbatim("The login failed.");
        Route failing = address -> CompletableFuture.<Hop>failedFuture(new ProblemException(problem))
                .thenApply(hop -> hop);
        Route throwing = address -> {
            throw new IllegalStateException("The login failed.");
        };

        assertThat(problemOf(dial(failing, LONG))).isEqualTo(problem);
        assertThat(problemOf(dial(throwing, LONG))).isEqualTo(problem);
    }
}
