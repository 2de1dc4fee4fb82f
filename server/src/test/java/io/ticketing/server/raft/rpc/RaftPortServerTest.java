package io.ticketing.server.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.testing.TestPorts;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests connections that never send a request, so that no log is needed. */
class RaftPortServerTest {

    private final List<IOException> refusals = new CopyOnWriteArrayList<>();
    private final AtomicBoolean isOutOfThreads = new AtomicBoolean();
    private InetSocketAddress address;
    private RaftPortServer server;

    @BeforeEach
    void open() throws IOException {
        open(60_000);
    }

    private void open(int longestSilenceMillis) throws IOException {
        address = new InetSocketAddress(
                InetAddress.getLoopbackAddress(), TestPorts.next().port());
        server = new RaftPortServer(
                address,
                new PeerSecurity.None(),
                new RpcHandler(
                        unused(RaftServer.class),
                        unused(RpcHooks.class),
                        new FollowerWriteLock(unused(RaftServer.class))),
                (_, why) -> refusals.add(why),
                longestSilenceMillis,
                this::newThread);
        server.open();
    }

    private Thread newThread(Runnable work) {
        if (isOutOfThreads.getAndSet(false)) {
            throw new OutOfMemoryError("unable to create native thread");
        }
        return Thread.ofPlatform().daemon().unstarted(work);
    }

    private static <T> T unused(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, _, _) -> null));
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    private Socket connected() throws IOException {
        return new Socket(address.getAddress(), address.getPort());
    }

    @Test
    void onlyAnotherProtocolCountsAsARefusalNotSilenceOrADisconnect() throws IOException {
        server.close();
        open(100);
        try (Socket silent = connected()) {
            assertThat(silent.getInputStream().read()).isEqualTo(-1);
        }
        server.close();
        open(60_000);
        connected().close();
        try (Socket browser = connected()) {
            browser.getOutputStream().write("GET / HTTP/1.1".getBytes(StandardCharsets.US_ASCII));
            await().until(() -> !refusals.isEmpty());
        }
        assertThat(refusals).singleElement().isInstanceOf(UnexpectedProtocolException.class);
    }

    @Test
    void afterAPeerThatGotNoThreadTheNextIsServed() throws IOException {
        isOutOfThreads.set(true);
        try (Socket first = connected();
                Socket next = connected()) {
            next.getOutputStream().write("GET / HTTP/1.1".getBytes(StandardCharsets.US_ASCII));

            await().until(() -> !refusals.isEmpty());
            assertThat(first.getInputStream().read()).isEqualTo(-1);
        }
    }
}
