package io.ticketing.app.console.pages.recordings;

import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.TestHistoryDirectory;
import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.loop.Clocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests against a real server that has more keys than its stored history can keep. */
@Tag("window")
class PartialHistoryUiTest extends ConsoleTestBase {
    private static final int KEYS = 2_000;

    @BeforeEach
    void start() {
        openConsole(Settings.Theme.LIGHT, 1_024, 700);
    }

    @Test
    void historyShowsHowManyKeysItLacksAndWhichSettingKeepsThem() {
        TestHistoryDirectory history = new TestHistoryDirectory(folder.resolve("history"));
        try (TicketingServer server =
                        history.serve(Clocks.system(), ServerFlags.NONE.with(ServerSettings.HISTORY_MEMORY, "1"));
                NettyTicketingClient client = Servers.client(server)) {
            for (int i = 0; i < KEYS; i++) {
                client.acquire(new AcquireRequest(KeySet.of(Key.of("k" + i)), 0, 200, i + 1))
                        .join();
            }
            console.connect(new Target(
                    "",
                    server.addresses().getFirst().address(),
                    server.observerAddress().orElseThrow()));
            await().until(() -> console.history.live().link().isLive()
                    && console.history.live().facts().figures().getHistoryMillis() > 0);
            // The server samples the keys on its own schedule.
            await().until(() -> totalsInHistory().contains(KEYS));

            robot.interact(() -> console.history.goTo(Instant.now().plusSeconds(1), Optional.empty()));

            await().until(
                            () -> UiRobot.isShown(
                                    robot,
                                    "This history has only the contended keys; 2,000 keys are left out. Raise the server's --history-memory to keep all keys."));
        }
    }

    private List<Integer> totalsInHistory() throws IOException {
        Path file = folder.resolve("hour.rec");
        Files.deleteIfExists(file);
        console.history.saveLastHour(file).join();
        List<Integer> totals = new ArrayList<>();
        try (Recording recording = Recording.open(file)) {
            recording.forEach(entry -> {
                if (entry.signal() instanceof Signal.Delta delta) {
                    totals.add(delta.keysInAll());
                }
            });
        }
        return totals;
    }
}
