package io.ticketing.app.operations.action;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.Backoff;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.TicketingClient;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.ServerConfig;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.Socket;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the console against a server whose connection limit is filled by a leak. */
class FullServerTest {
    private static final Key KEY = Key.of("stuck");

    private final TicketingServer server =
            Servers.start(ServerConfig.sandbox().withLimits(new LockLimits(10, 10, 10, 1, 10)));
    private final Target target = new Target(
            "full",
            server.addresses().getFirst().address(),
            server.observerAddress().orElseThrow());
    private final TicketingClient holder = Servers.client(server);
    private final Store store = new Store(System::nanoTime);
    private final IntentRunner runner = Runners.of(store);
    private final List<Socket> leaked = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        runner.close();
        store.close();
        holder.close();
        server.close();
        for (Socket socket : leaked) {
            socket.close();
        }
    }

    @Test
    void aConsoleThatHasLostItsSeatStillForcesARelease() throws Exception {
        AcquireOutcome.Granted stuck = (AcquireOutcome.Granted)
                holder.acquire(new AcquireRequest(KeySet.of(KEY), 0, 600, 1)).join();
        runner.run(new Intent.Connect(target));
        await().until(() -> store.state().client() instanceof ConnectionState.Connected);
        AtomicBoolean isDisplaced = new AtomicBoolean();
        store.listen((state, _) -> {
            if (state.client() instanceof ConnectionState.Waiting && !isDisplaced.getAndSet(true)) {
                runner.run(new Intent.ForceRelease(KEY, KeySet.of(KEY), stuck.fencingToken(), "a leak", ""));
            }
        });

        while (!isDisplaced.get() && leaked.size() < 400) {
            leak();
        }

        await().untilAsserted(() -> assertThat(store.state().requests())
                .singleElement()
                .satisfies(entry -> assertThat(entry.status()).isInstanceOf(RequestStatus.Released.class)));
        assertThat(target.clientOptions().releasePatience())
                .as("a release outlasts the longest pause between two connections")
                .isGreaterThan(new Backoff(Integer.MAX_VALUE).delay());
    }

    private void leak() throws Exception {
        Socket socket = new Socket(target.client().host(), target.client().port());
        leaked.add(socket);
        String hello = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII)).readLine();
        byte[] nonce = hello.substring(hello.indexOf(' ') + 1).getBytes(US_ASCII);
        String answer = Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(MessageDigest.getInstance("SHA-256").digest(nonce));
        socket.getOutputStream().write((answer + "\n").getBytes(US_ASCII));
    }
}
