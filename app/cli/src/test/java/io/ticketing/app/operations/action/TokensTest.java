package io.ticketing.app.operations.action;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.Refusal;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ServerConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a server that requires one token from clients and another from observers. */
class TokensTest {
    private static final Tokens RIGHT =
            new Tokens(ClientToken.of("client-secret"), ObserverToken.of("observer-secret"));

    private final Store store = new Store(System::nanoTime);
    private final IntentRunner runner = Runners.of(store);
    private TicketingServer server;

    @BeforeEach
    void start() {
        ServerConfig config =
                ServerConfig.sandbox().withClientToken(RIGHT.client()).withObserverToken(RIGHT.observer());
        server = Servers.start(config);
    }

    @AfterEach
    void stop() {
        runner.close();
        store.close();
        server.close();
    }

    @Test
    void withBothTokensTheConsoleConnectsAsObserverAndClient() {
        connectWith(RIGHT);

        await().until(() -> store.state().link().isLive());
        await().until(() -> store.state().client() instanceof ConnectionState.Connected);
    }

    @Test
    void theClientTokenDoesNotOpenTheObserverPortNorTheReverse() {
        connectWith(new Tokens(ClientToken.of("observer-secret"), ObserverToken.of("client-secret")));

        await().until(() -> store.state().link() instanceof Link.Refused);
        await().until(() -> store.state().client() instanceof ConnectionState.Rejected);
        assertThat(store.state().client())
                .isInstanceOfSatisfying(
                        ConnectionState.Rejected.class,
                        rejected -> assertThat(rejected.refusal().reason()).isEqualTo(Refusal.Reason.AUTH_FAILED));
    }

    @Test
    void typedTokensOverrideTheEnvironmentAndToStringHidesThem() {
        Tokens environment = new Tokens(ClientToken.of("from-environment"), ObserverToken.NONE);

        assertThat(environment.overriddenBy(Tokens.of("", "")).client()).isEqualTo(ClientToken.of("from-environment"));
        assertThat(environment.overriddenBy(Tokens.of("typed", "")).client()).isEqualTo(ClientToken.of("typed"));
        assertThat(RIGHT.toString()).doesNotContain("secret");
    }

    private void connectWith(Tokens tokens) {
        HostPort client = server.addresses().getFirst().address();
        HostPort observer = server.observerAddress().orElseThrow();
        runner.run(new Intent.Connect(new Target("guarded", client, observer, tokens)));
    }
}
