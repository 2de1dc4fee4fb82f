package io.ticketing.app.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.connection.ObservedTable;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.TicketingServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jline.terminal.Size;
import org.jline.terminal.impl.LineDisciplineTerminal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

class TerminalWatchTest {
    private static final String SHOW_CURSOR = "\u001b[?25h";
    private static final String LEAVE_SCREEN = "\u001b[?1049l";

    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
    private final TicketingServer server = Servers.start();
    private final NettyTicketingClient client = Servers.client(server);
    private LineDisciplineTerminal terminal;
    private CompletableFuture<ExitCode> running;

    @BeforeEach
    void show() throws IOException {
        acquire("order:42");
        acquire("주문-1042");
        terminal = new LineDisciplineTerminal("test", "xterm-256color", screen, StandardCharsets.UTF_8);
        terminal.setSize(new Size(130, 12));
        running = CompletableFuture.supplyAsync(this::run);
        awaitOnScreen("order:42");
    }

    private ExitCode run() {
        Options options = new Options();
        new CommandLine(options).setCaseInsensitiveEnumValuesAllowed(true).parseArgs();
        Target target = new Target(
                "test",
                server.addresses().getFirst().address(),
                server.observerAddress().orElseThrow());
        try (ObservedTable observed = ObservedTable.at(target, options.filter.subscription(false))) {
            Printer err = new Printer(new PrintWriter(new StringWriter()), false);
            return new TerminalWatch(observed, options.filter, NameTable.EMPTY, err).run(terminal, 60);
        } catch (IOException | InterruptedException bug) {
            throw new AssertionError(bug);
        }
    }

    @AfterEach
    void stop() throws Exception {
        if (!running.isDone()) {
            terminal.processInputByte(3);
        }
        running.get(1, TimeUnit.MINUTES);
        client.close();
        server.close();
    }

    /** Both q and Ctrl-C must restore the screen and the cursor. */
    @ParameterizedTest
    @ValueSource(chars = {'q', 3})
    void exitsWithCode0AndRestoresTheScreen(char key) throws Exception {
        assertThat(onScreen()).doesNotContain(SHOW_CURSOR, LEAVE_SCREEN);
        terminal.processInputByte(key);

        assertThat(running.get(1, TimeUnit.MINUTES)).isEqualTo(ExitCode.OK);
        assertThat(onScreen()).contains(SHOW_CURSOR, LEAVE_SCREEN);
    }

    @Test
    void anIncompleteExpressionIsReportedAndTheTableKeepsUpdating() throws Exception {
        type("//(/");
        awaitOnScreen("Unclosed group");
        assertThat(running).isNotDone();
    }

    @Test
    void aKeyPressChangesTheSortOrder() throws Exception {
        type("s");
        awaitOnScreen("waiters");
    }

    private void type(String keys) throws IOException {
        terminal.processInputBytes(keys.getBytes(StandardCharsets.UTF_8));
    }

    private void acquire(String key) {
        client.acquire(new AcquireRequest(KeySet.of(Key.of(key)), 0, 600, 1)).join();
    }

    private void awaitOnScreen(String text) {
        await().untilAsserted(() -> assertThat(onScreen()).contains(text));
    }

    private String onScreen() {
        return screen.toString(StandardCharsets.UTF_8);
    }

    @CommandLine.Command
    private static final class Options {
        @Mixin
        private FilterOption filter = new FilterOption();
    }
}
