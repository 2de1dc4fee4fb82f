package io.ticketing.app.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.TicketingServer;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TerminalWatchTest {
    private static final String SHOW_CURSOR = "\u001b[?25h";
    private static final String LEAVE_SCREEN = "\u001b[?1049l";

    private final TicketingServer server = Servers.start();
    private final NettyTicketingClient client = Servers.client(server);
    private WatchScreen screen;

    @BeforeEach
    void show() throws IOException {
        acquire("order:42");
        acquire("주문-1042");
        screen = new WatchScreen(new Target(
                "test",
                server.addresses().getFirst().address(),
                server.observerAddress().orElseThrow()));
        awaitOnScreen("order:42");
    }

    @AfterEach
    void stop() throws Exception {
        screen.quit();
        client.close();
        server.close();
    }

    /** Both q and Ctrl-C must restore the screen and the cursor. */
    @ParameterizedTest
    @ValueSource(chars = {'q', 3})
    void exitsWithCode0AndRestoresTheScreen(char key) throws Exception {
        assertThat(screen.written()).doesNotContain(SHOW_CURSOR, LEAVE_SCREEN);
        screen.type(String.valueOf(key));

        assertThat(screen.running.get(1, TimeUnit.MINUTES)).isEqualTo(ExitCode.OK);
        assertThat(screen.written()).contains(SHOW_CURSOR, LEAVE_SCREEN);
    }

    @Test
    void anIncompleteExpressionIsReportedAndTheTableKeepsUpdating() throws Exception {
        screen.type("//(/");
        awaitOnScreen("Unclosed group");
        assertThat(screen.running).isNotDone();
    }

    @Test
    void aKeyPressChangesTheSortOrder() throws Exception {
        screen.type("s");
        awaitOnScreen("waiters");
    }

    private void acquire(String key) {
        client.acquire(new AcquireRequest(KeySet.of(Key.of(key)), 0, 600, 1)).join();
    }

    private void awaitOnScreen(String text) {
        await().untilAsserted(() -> assertThat(screen.written()).contains(text));
    }
}
