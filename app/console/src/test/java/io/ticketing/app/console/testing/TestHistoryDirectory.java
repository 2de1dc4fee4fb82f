package io.ticketing.app.console.testing;

import static org.awaitility.Awaitility.await;

import io.ticketing.app.operations.testing.Servers;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ConfigOutcome;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.ServerConfigReader;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.loop.Clocks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directory in which a test's server stores its history of events and keys. It lets the test wait until history has
 * been written.
 */
public record TestHistoryDirectory(Path path) {
    public TicketingServer serve(Clocks clocks) {
        return serve(clocks, ServerFlags.NONE);
    }

    public TicketingServer serve(Clocks clocks, ServerFlags further) {
        ServerFlags flags = further.with(ServerSettings.LISTEN, "0.3=127.0.0.1:0")
                .with(ServerSettings.OBSERVER, "127.0.0.1:0")
                .with(ServerSettings.HISTORY, path.toString());
        ServerConfig config =
                ((ConfigOutcome.Valid) ServerConfigReader.read(Optional.empty(), Map.of(), flags)).config();
        return Servers.start(config, clocks);
    }

    /** Runs a step that advances the server's clock, and waits until the history has grown. */
    public void awaitWrittenAfter(Runnable step) {
        long before = bytes();
        step.run();
        await().pollInterval(Duration.ofMillis(10)).until(() -> bytes() > before);
    }

    private long bytes() {
        return Stream.ofNullable(path.toFile().listFiles())
                .flatMap(Stream::of)
                .mapToLong(file -> file.length())
                .sum();
    }
}
