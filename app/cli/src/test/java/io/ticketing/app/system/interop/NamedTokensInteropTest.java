package io.ticketing.app.system.interop;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.operations.testing.Servers;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ConfigOutcome;
import io.ticketing.server.config.ServerConfigReader;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the published Python and Rust clients with different named tokens, and rotates both tokens under their load. */
@Tag("clients")
class NamedTokensInteropTest {
    private static final int PATIENCE_SECONDS = 120;

    @TempDir
    private Path tokens;

    @BeforeAll
    static void getTheClients() throws Exception {
        PythonClient.install();
        RustClient.build();
    }

    @Test
    void bothClientsAreKnownByNameAndNoRequestFailsDuringARotation() throws Exception {
        Files.writeString(tokens.resolve("billing"), "the-old-secret-of-billing");
        Files.writeString(tokens.resolve("search"), "the-old-secret-of-search");
        try (TicketingServer server = start();
                Watcher watcher = new Watcher(server.observerAddress().orElseThrow())) {
            await().until(watcher::isConnected);
            HostPort wire03 = server.addresses().getFirst().address();
            HostPort wire04 = server.addresses().getLast().address();
            try (Service python = new Service(
                            "the-old-secret-of-billing",
                            PythonClient.PYTHON,
                            PythonClient.CONTEND,
                            wire03.toString(),
                            "--each",
                            "100");
                    Service rust =
                            new Service("the-old-secret-of-search", RustClient.PROGRAM, "sets", wire04.toString())) {
                python.awaitWholeRun();
                rust.awaitWholeRun();
                await().untilAsserted(() -> assertThat(watcher.grantedNames())
                        .containsExactlyInAnyOrder("billing on 0.3", "search on 0.4"));

                Files.writeString(tokens.resolve("billing.next"), "the-new-secret-of-billing");
                Files.writeString(tokens.resolve("search.next"), "the-new-secret-of-search");
                await().until(() ->
                        accepts(wire04, "the-new-secret-of-billing") && accepts(wire04, "the-new-secret-of-search"));
                // A variable that is filled from a file keeps the line break.
                python.token = "the-new-secret-of-billing\n";
                rust.token = "the-new-secret-of-search\n";
                python.awaitWholeRun();
                rust.awaitWholeRun();

                Files.move(tokens.resolve("billing.next"), tokens.resolve("billing"), ATOMIC_MOVE);
                Files.move(tokens.resolve("search.next"), tokens.resolve("search"), ATOMIC_MOVE);
                await().until(() ->
                        !accepts(wire04, "the-old-secret-of-billing") && !accepts(wire04, "the-old-secret-of-search"));
                python.awaitWholeRun();
                rust.awaitWholeRun();
            }
        }
    }

    private TicketingServer start() {
        ServerFlags flags = ServerFlags.NONE
                .with(ServerSettings.LISTEN, List.of("0.3=127.0.0.1:0", "0.4=127.0.0.1:0"))
                .with(ServerSettings.CLIENT_TOKENS_DIRECTORY, tokens.toString());
        return Servers.start(
                ((ConfigOutcome.Valid) ServerConfigReader.read(Optional.empty(), Map.of(), flags)).config());
    }

    private static boolean accepts(HostPort server, String token) {
        try (NettyTicketingClient client =
                NettyTicketingClient.open(ClientOptions.to(server).withClientToken(ClientToken.of(token)))) {
            AcquireRequest probe = new AcquireRequest(KeySet.of(Key.of("probe")), 0, 1, 1);
            return !(client.acquire(probe).join() instanceof AcquireOutcome.Refused);
        }
    }

    /**
     * Runs a client program again and again, each time with the current token, as a service that is being redeployed.
     * The programs exit with an error if any of their requests fails.
     */
    private static final class Service implements AutoCloseable {
        private final AtomicInteger runs = new AtomicInteger();
        private final FutureTask<Void> loop;
        volatile String token;
        private volatile boolean isStopped;

        Service(String firstToken, String... command) {
            token = firstToken;
            loop = new FutureTask<>(() -> {
                while (!isStopped) {
                    Run run = Run.of(PATIENCE_SECONDS, Map.of("CLIENT_TOKEN", token), command);
                    assertThat(run.exitCode()).as(run.output()).isZero();
                    runs.incrementAndGet();
                }
                return null;
            });
            Thread.ofPlatform().daemon().start(loop);
        }

        /** Waits until a run that began after this call has ended, or until a run has failed. */
        void awaitWholeRun() {
            int wanted = runs.get() + 2;
            await().atMost(Duration.ofSeconds(2 * PATIENCE_SECONDS)).until(() -> runs.get() >= wanted || loop.isDone());
        }

        /** Ends the runs, and throws if one of them has failed. */
        @Override
        public void close() throws ExecutionException {
            isStopped = true;
            try {
                loop.get();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new AssertionError(interrupted);
            }
        }
    }
}
