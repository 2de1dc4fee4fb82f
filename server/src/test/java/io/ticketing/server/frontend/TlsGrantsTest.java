package io.ticketing.server.frontend;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.config.Listener.Options;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.loop.ManualLoopThread;
import io.ticketing.server.loop.RowCounts;
import io.ticketing.server.net.ServerTls;
import io.ticketing.server.single.InMemoryLockLoop;
import io.ticketing.server.tls.Pki;
import io.ticketing.server.wire03.ServerWire03;
import io.ticketing.wire.v03.Handshake;
import io.ticketing.wire.v03.RequestEncoder;
import io.ticketing.wire.v03.request.Acquire;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that, when the socket below TLS fails, the server takes back no grant that the client may have read. */
class TlsGrantsTest {
    /** This many requests fit into one TLS record, but their replies do not. */
    private static final int MANY = 800;

    @TempDir
    private Path directory;

    private final ManualLoopThread thread = new ManualLoopThread();
    private final InMemoryLockLoop loop = new InMemoryLockLoop(LockLimits.DEFAULT, 0, thread, thread);
    private final RowCounts rows = new RowCounts();
    private final DefaultChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final Socket socket = new Socket();
    private ServerTls tls;
    private EmbeddedChannel server;
    private EmbeddedChannel client;

    @BeforeEach
    void connect() throws Exception {
        loop.watch(rows);
        Pki pki = new Pki(directory);
        tls = ServerTls.open(pki.write("server", pki.issue(Pki.ofLoopback())));
        FrontEndContext context = FrontEndContexts.of(loop, channels);
        server = new EmbeddedChannel(new FrontEnd(context, new ServerWire03(Options.SPECIFICATION), Optional.of(tls)));
        server.pipeline().addFirst(socket);
        client = new EmbeddedChannel(SslContextBuilder.forClient()
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .endpointIdentificationAlgorithm(null)
                .build()
                .newHandler(Unpooled.buffer().alloc()));
        carry();
        client.writeOutbound(Unpooled.copiedBuffer(answer(received()), StandardCharsets.US_ASCII));
        carry();
    }

    @AfterEach
    void close() {
        client.finishAndReleaseAll();
        server.finishAndReleaseAll();
        var _ = channels.close();
        tls.close();
    }

    @Test
    void anUnsentGrantIsReturned() {
        socket.takes(0);
        acquire(1);

        assertThat(rows.of(MatrixRow.A1)).isOne();
        assertThat(loop.state().keyCount()).isZero();
    }

    @Test
    void aSentGrantStaysHeldAlthoughTheNextOneIsReturned() {
        socket.takes(1);
        acquire(1);
        acquire(2);

        assertThat(received()).startsWith("A").endsWith("k1\n");
        assertThat(loop.state().view(key(1))).isPresent();
        assertThat(loop.state().view(key(2))).isEmpty();
    }

    @Test
    void whereSomeOfTheGrantsMayHaveArrivedNoneIsGivenBack() {
        // The socket takes the early replies, and the first of the two records with the other replies.
        socket.takes(2);
        ByteBuf requests = Unpooled.buffer();
        for (int number = 1; number <= MANY; number++) {
            RequestEncoder.encode(new Acquire(0, 30, number, key(number)), requests);
        }
        client.writeOutbound(requests);
        carry();

        assertThat(received()).contains("k1\n").doesNotContain("k" + MANY);
        assertThat(loop.state().keyCount()).isEqualTo(MANY);
    }

    private void acquire(int number) {
        ByteBuf request = Unpooled.buffer();
        RequestEncoder.encode(new Acquire(0, 30, number, key(number)), request);
        client.writeOutbound(request);
        carry();
    }

    private static Key key(int number) {
        return Key.of("k" + number);
    }

    private static String answer(String greeting) {
        byte[] nonce = Handshake.nonceOf(greeting.strip().getBytes(StandardCharsets.US_ASCII))
                .orElseThrow();
        return Handshake.answer(new byte[0], nonce) + "\n";
    }

    /** Returns what the client has received since the last call. */
    private String received() {
        StringBuilder all = new StringBuilder();
        for (ByteBuf next = client.readInbound(); next != null; next = client.readInbound()) {
            all.append(next.toString(StandardCharsets.ISO_8859_1));
            next.release();
        }
        return all.toString();
    }

    /** Transfers bytes in both directions until neither side has any left. */
    private void carry() {
        while (carry(client, server) || carry(server, client)) {}
    }

    private static boolean carry(EmbeddedChannel from, EmbeddedChannel to) {
        boolean any = false;
        for (ByteBuf next = from.readOutbound(); next != null; next = from.readOutbound()) {
            any = true;
            to.writeInbound(next);
        }
        return any;
    }

    /** Accepts a set number of writes, and then fails like a socket whose peer is gone. */
    private static final class Socket extends ChannelOutboundHandlerAdapter {
        private int left = Integer.MAX_VALUE;

        void takes(int writes) {
            left = writes;
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            if (left > 0) {
                left--;
                var _ = context.write(message, promise);
            } else {
                ReferenceCountUtil.release(message);
                promise.setFailure(new IOException("Broken pipe"));
            }
        }
    }
}
