package io.ticketing.benchmarks.monitor;

import io.ticketing.benchmarks.Loopback;
import io.ticketing.benchmarks.ProcessMemory;
import io.ticketing.benchmarks.ServerProcesses;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ServerConfig;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * Measures the processor time and memory of a monitor at several rates. The launcher starts it, so that it has the options
 * that it ships with. The observed server runs in this process. Run it with
 * {@code ./bench monitor}.
 *
 * <p>The arguments are the launcher, and the number of seconds for each measurement.
 */
final class MonitorBenchmark {
    /** As in the shipped configuration of Prometheus. */
    private static final Duration SCRAPE_EVERY = Duration.ofSeconds(15);

    private final HostPort metrics;
    private final Process monitor;

    private record Reading(long nanos, Duration monitorTime, long events, long missed) {}

    private MonitorBenchmark(HostPort metrics, Process monitor) {
        this.metrics = metrics;
        this.monitor = monitor;
    }

    public static void main(String[] arguments) throws Exception {
        String launcher = arguments[0];
        Duration each = Duration.ofSeconds(Long.parseLong(arguments[1]));
        if (!(TicketingServer.start(ServerConfig.sandbox()) instanceof StartOutcome.Started(TicketingServer server))) {
            throw new IllegalStateException("The server did not start.");
        }
        HostPort clients = server.addresses().getFirst().address();
        HostPort observers = server.observerAddress().orElseThrow();
        HostPort metrics = Loopback.freeAddress();

        Process monitor =
                start(launcher, "monitor", "-s", "" + clients, "-o", "" + observers, "--metrics", "" + metrics);
        try (server) {
            if (!Loopback.awaitListening(monitor, metrics)) {
                throw new IOException("The monitor did not start; see " + ServerProcesses.LOG.getAbsolutePath());
            }
            System.out.println("events/s   examined   missed   monitor: core   memory");
            for (int eventsPerSecond : List.of(0, 100, 10_000)) {
                try (SteadyLoad _ = new SteadyLoad(clients, eventsPerSecond / SteadyLoad.EVENTS_PER_LOCK)) {
                    new MonitorBenchmark(metrics, monitor).measure(eventsPerSecond, each);
                }
            }
        } finally {
            monitor.destroy();
        }
    }

    private static Process start(String... command) throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(ServerProcesses.LOG))
                .start();
    }

    private void measure(int eventsPerSecond, Duration length) throws IOException, InterruptedException {
        // The JIT compiler works for a while after each change, and this benchmark is about the rest of the day.
        Reading first = scrapeFor(length);
        Reading last = scrapeFor(length);
        double nanos = (double) (last.nanos() - first.nanos());
        System.out.printf(
                Locale.ROOT,
                "%8d %10.0f %8d %13.1f %% %8s%n",
                eventsPerSecond,
                (last.events() - first.events()) * 1e9 / nanos,
                last.missed(),
                100 * last.monitorTime().minus(first.monitorTime()).toNanos() / nanos,
                ProcessMemory.of(monitor.pid(), "VmRSS"));
    }

    private Reading scrapeFor(Duration length) throws IOException, InterruptedException {
        String page = "";
        for (long scrapes = Math.max(1, length.dividedBy(SCRAPE_EVERY)); scrapes > 0; scrapes--) {
            Thread.sleep(SCRAPE_EVERY);
            page = scrape();
        }
        if (valueIn(page, "ticketing_monitor_observing") != 1) {
            throw new IOException("The monitor has lost sight of the server, so its cost would mean nothing.");
        }
        return new Reading(
                System.nanoTime(),
                monitor.info().totalCpuDuration().orElseThrow(),
                valueIn(page, "ticketing_monitor_events_total"),
                valueIn(page, "ticketing_monitor_missed_events_total"));
    }

    private String scrape() throws IOException {
        URI address = URI.create("http://" + metrics + "/metrics");
        try (InputStream body = address.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static long valueIn(String page, String metric) {
        return page.lines()
                .filter(line -> line.startsWith(metric + " "))
                .mapToLong(line -> Math.round(Double.parseDouble(line.substring(metric.length()))))
                .findFirst()
                .orElseThrow();
    }
}
