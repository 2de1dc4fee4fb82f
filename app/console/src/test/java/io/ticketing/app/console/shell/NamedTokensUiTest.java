package io.ticketing.app.console.shell;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ConfigOutcome;
import io.ticketing.server.config.ServerConfigReader;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.Node;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Watches a real server whose clients all come from one host and differ only in the names of their tokens. */
@Tag("window")
class NamedTokensUiTest extends ConsoleTestBase {
    private static final KeySet KEYS = KeySet.of(Key.of("invoice:7"));

    @BeforeEach
    void start() {
        openConsole(Settings.Theme.DARK, 1_024, 700);
    }

    @Test
    void clientsAreShownByNameAndAnotherOperatorsForceReleaseIsAFact() throws IOException {
        try (TicketingServer server = serve();
                NettyTicketingClient billing = client(server, "billing");
                NettyTicketingClient search = client(server, "search");
                NettyTicketingClient ann = client(server, "ann")) {
            console.connect(new Target(
                    "prod", addressOf(server), server.observerAddress().orElseThrow(), Tokens.of(secretOf("ann"), "")));
            console.open("keys");
            AcquireOutcome.Granted held = (AcquireOutcome.Granted)
                    billing.acquire(new AcquireRequest(KEYS, 30, 200, 1)).join();
            var _ = search.acquire(new AcquireRequest(KEYS, 200, 200, 2));

            await().until(() ->
                    onFx(() -> console.window.keys().row(KEYS.first()).isPresent()));
            awaitText(console.window, "billing (127.0.0.1:");
            robot.interact(() -> console.window.keys().selectedKeyProperty().set(KEYS.first()));
            awaitText(console.window, "search (127.0.0.1:");
            Screenshots.save("named-keys", console.window);

            ann.release(new ReleaseRequest(KEYS, held.fencingToken())).join();

            awaitText(console.window, "Released by force by ann, after billing had held it");
            assertThatItFits("named-details");
            console.open("events");
            awaitText(console.window, "force release");
            robot.clickOn("force release");
            awaitText(robot.lookup("#event-details").query(), "billing (127.0.0.1:");
            assertThatItFits("named-events");
        }
    }

    private void assertThatItFits(String picture) throws IOException {
        Screenshots.save(picture, console.window);
        assertThat(LayoutFaults.in(console.window)).isEmpty();
    }

    private static void awaitText(Node root, String part) {
        await().untilAsserted(() -> assertThat(ShownTexts.of(root)).anyMatch(text -> text.contains(part)));
    }

    private TicketingServer serve() throws IOException {
        Path tokens = Files.createDirectory(folder.resolve("tokens"));
        for (String name : List.of("billing", "search", "ann")) {
            Files.writeString(tokens.resolve(name), secretOf(name));
        }
        ServerFlags flags = ServerFlags.NONE
                .with(ServerSettings.LISTEN, "0.3=127.0.0.1:0")
                .with(ServerSettings.CLIENT_TOKENS_DIRECTORY, tokens.toString());
        return Servers.start(
                ((ConfigOutcome.Valid) ServerConfigReader.read(Optional.empty(), Map.of(), flags)).config());
    }

    private static NettyTicketingClient client(TicketingServer server, String name) {
        return NettyTicketingClient.open(
                ClientOptions.to(addressOf(server)).withClientToken(ClientToken.of(secretOf(name))));
    }

    private static HostPort addressOf(TicketingServer server) {
        return server.addresses().getFirst().address();
    }

    private static String secretOf(String name) {
        return "the-long-secret-of-" + name;
    }
}
