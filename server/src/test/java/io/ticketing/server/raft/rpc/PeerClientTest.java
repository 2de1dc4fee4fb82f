package io.ticketing.server.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyExceptionReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the client against a scripted peer that handles one connection at a time. */
class PeerClientTest {
    private static final int LONG_MILLIS = 20_000;
    private static final RaftNettyServerRequestProto REQUEST = RaftNettyServerRequestProto.getDefaultInstance();
    private static final RaftNettyServerReplyProto REPLY = RaftNettyServerReplyProto.newBuilder()
            .setRequestVoteReply(RequestVoteReplyProto.newBuilder().setTerm(3))
            .build();

    private final AtomicInteger heard = new AtomicInteger();
    private ServerSocket port;
    private PeerClient peer;

    @BeforeEach
    void open() throws IOException {
        port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        peer = new PeerClient(new HostPort("127.0.0.1", port.getLocalPort()), new PeerSecurity.None());
    }

    @AfterEach
    void close() throws IOException {
        peer.close();
        port.close();
    }

    /** Accepts the next connection, answers this many requests on it, and closes it. */
    private CompletableFuture<Void> answering(int requests, RaftNettyServerReplyProto reply) {
        return CompletableFuture.runAsync(
                () -> {
                    try (Socket socket = port.accept()) {
                        for (int i = 0; i < requests; i++) {
                            MessageFraming.read(socket.getInputStream());
                            heard.incrementAndGet();
                            MessageFraming.write(reply, socket.getOutputStream());
                        }
                    } catch (IOException failure) {
                        throw new CompletionException(failure);
                    }
                },
                Thread::startVirtualThread);
    }

    private CompletableFuture<Void> silent() {
        return CompletableFuture.runAsync(
                () -> {
                    try (Socket socket = port.accept()) {
                        while (true) {
                            MessageFraming.read(socket.getInputStream());
                            heard.incrementAndGet();
                        }
                    } catch (IOException ended) {
                        // The client has closed the connection.
                    }
                },
                Thread::startVirtualThread);
    }

    @Test
    void aConnectionServesOneRequestAfterTheOther() throws Exception {
        CompletableFuture<Void> served = answering(2, REPLY);

        assertThat(peer.send(REQUEST, LONG_MILLIS)).isEqualTo(REPLY);
        assertThat(peer.send(REQUEST, LONG_MILLIS)).isEqualTo(REPLY);
        served.join();
    }

    @Test
    void afterThePeerWasStartedAgainTheRequestGoesOutOnANewConnection() throws Exception {
        CompletableFuture<Void> before = answering(1, REPLY);
        peer.send(REQUEST, LONG_MILLIS);
        before.join();

        CompletableFuture<Void> after = answering(1, REPLY);
        assertThat(peer.send(REQUEST, LONG_MILLIS)).isEqualTo(REPLY);
        after.join();
    }

    @Test
    void oneTimeoutClosesAllIdleConnectionsToAPeerThatHasVanished() throws Exception {
        CompletableFuture<?> first = sending();
        try (Socket one = port.accept()) {
            CompletableFuture<?> second = sending();
            try (Socket other = port.accept()) {
                for (Socket socket : new Socket[] {one, other}) {
                    MessageFraming.read(socket.getInputStream());
                    MessageFraming.write(REPLY, socket.getOutputStream());
                }
                CompletableFuture.allOf(first, second).join();
                assertThatThrownBy(() -> peer.send(REQUEST, 50)).isInstanceOf(SocketTimeoutException.class);

                CompletableFuture<Void> back = answering(1, REPLY);
                assertThat(peer.send(REQUEST, LONG_MILLIS)).isEqualTo(REPLY);
                back.join();
            }
        }
    }

    private CompletableFuture<?> sending() {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        peer.send(REQUEST, LONG_MILLIS);
                    } catch (IOException failure) {
                        throw new CompletionException(failure);
                    }
                },
                Thread::startVirtualThread);
    }

    @Test
    void aPeerThatDoesNotAnswerIsAskedOnce() {
        CompletableFuture<Void> silence = silent();

        assertThatThrownBy(() -> peer.send(REQUEST, 50)).isInstanceOf(SocketTimeoutException.class);
        silence.join();
        assertThat(heard).hasValue(1);
    }

    @Test
    void aRequestThatThePeerNeverReadsTimesOut() {
        assertThatThrownBy(() -> peer.send(largerThanTheBuffers(), 50)).isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void anInterruptionEndsTheWaitForAReply() throws Exception {
        CompletableFuture<IOException> failure = new CompletableFuture<>();
        Thread asking = askOnAPlatformThread(REQUEST, failure);
        CompletableFuture<Void> silence = silent();
        await().until(() -> heard.get() == 1);

        asking.interrupt();

        assertThat(failure.join()).isExactlyInstanceOf(InterruptedIOException.class);
        silence.join();
        assertThat(heard).hasValue(1);
    }

    @Test
    void anInterruptionEndsAWriteThatHasStalled() throws Exception {
        CompletableFuture<IOException> failure = new CompletableFuture<>();
        Thread asking = askOnAPlatformThread(largerThanTheBuffers(), failure);
        try (Socket deaf = port.accept()) {
            assertThat(deaf.getInputStream().read()).isNotNegative();

            asking.interrupt();

            assertThat(failure.join()).isExactlyInstanceOf(InterruptedIOException.class);
        }
    }

    /**
     * Sends from a platform thread, as Ratis' appenders do. A virtual thread could be interrupted on any kind of
     * socket.
     */
    private Thread askOnAPlatformThread(RaftNettyServerRequestProto request, CompletableFuture<IOException> failure) {
        return Thread.ofPlatform().start(() -> {
            try {
                failure.completeExceptionally(new AssertionError(peer.send(request, LONG_MILLIS)));
            } catch (IOException expected) {
                failure.complete(expected);
            }
        });
    }

    private static RaftNettyServerRequestProto largerThanTheBuffers() {
        var request = RaftNettyServerRequestProto.newBuilder();
        request.getInstallSnapshotRequestBuilder()
                .getSnapshotChunkBuilder()
                .addFileChunksBuilder()
                .setData(ByteString.copyFrom(new byte[16 << 20]));
        return request.build();
    }

    @Test
    void anErrorReplyIsThrownWithThePeersMessage() {
        var _ = answering(
                1,
                RaftNettyServerReplyProto.newBuilder()
                        .setExceptionReply(RaftNettyExceptionReplyProto.newBuilder()
                                .setException(ByteString.copyFromUtf8("not ready")))
                        .build());

        assertThatThrownBy(() -> peer.send(REQUEST, LONG_MILLIS))
                .isInstanceOf(PeerClient.ErrorReplyException.class)
                .hasMessage("not ready");
    }

    @Test
    void closingTheClientEndsTheWaitForAReply() throws Exception {
        CompletableFuture<Void> silence = silent();
        CompletableFuture<Void> asking = CompletableFuture.runAsync(
                () -> {
                    try {
                        peer.send(REQUEST, LONG_MILLIS);
                    } catch (IOException ended) {
                        throw new CompletionException(ended);
                    }
                },
                Thread::startVirtualThread);
        await().until(() -> heard.get() == 1);

        peer.close();

        assertThatThrownBy(asking::join).hasCauseInstanceOf(IOException.class);
        silence.join();
        assertThatThrownBy(() -> peer.send(REQUEST, LONG_MILLIS)).isInstanceOf(IOException.class);
    }
}
