package io.ticketing.benchmarks.arrival;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.benchmarks.Loopback;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;

/** A monitor's process, seen as Prometheus sees it. */
final class RunningMonitor implements AutoCloseable {
    private static final Duration SCRAPE_EVERY = Duration.ofMillis(100);

    private final HostPort metrics = Loopback.freeAddress();
    private final long startNanos = System.nanoTime();
    private final Process process;

    RunningMonitor(Build build, Target server) throws IOException {
        process = build.start(server, "monitor", "--metrics=" + metrics);
    }

    /** Returns the seconds from the start of the process until it judges the locks, or empty if it does not in time. */
    OptionalDouble awaitSight() throws InterruptedException {
        while (scrape().stream().noneMatch(line -> line.startsWith("ticketing_monitor_observing 1"))) {
            if (process.waitFor(SCRAPE_EVERY) || System.nanoTime() - startNanos > Build.PATIENCE.toNanos()) {
                return OptionalDouble.empty();
            }
        }
        return OptionalDouble.of((System.nanoTime() - startNanos) / 1e9);
    }

    boolean pagesForTheHang() {
        return scrape().stream().anyMatch(line -> line.startsWith("ticketing_incident{") && line.contains("payment:"));
    }

    private List<String> scrape() {
        try {
            URLConnection connection =
                    URI.create("http://" + metrics + "/metrics").toURL().openConnection(Proxy.NO_PROXY);
            connection.setReadTimeout((int) Build.PATIENCE.toMillis());
            try (InputStream body = connection.getInputStream()) {
                return new String(body.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .toList();
            }
        } catch (IOException notListeningYet) {
            return List.of();
        }
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
