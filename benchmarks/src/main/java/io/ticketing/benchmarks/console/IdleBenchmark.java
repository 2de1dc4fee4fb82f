package io.ticketing.benchmarks.console;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.OwnerSource;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ServerConfig;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Measures what an open console costs, beside an empty JavaFX window. Each runs in a process of its own, and the server
 * runs in this one. Run it with {@code ./bench idle}.
 *
 * <p>The first argument is the number of seconds for each measurement, and the second is the number of minutes for
 * which memory is watched afterwards. The two measured processes get the JVM options of this one.
 */
final class IdleBenchmark {
    private static final int KEYS = 20;
    private static final int LOCK_EVERY_MILLIS = 100;
    private static final int HOLD_MILLIS = 500;
    private static final int LEASE_SECONDS = 30;
    private static final Duration SETTLE = Duration.ofSeconds(3);
    private static final Duration VISIT = Duration.ofSeconds(1);
    private static final List<String> OTHER_VIEWS = List.of(
            "blockers", "patterns", "timeline", "cluster", "actions", "learn", "recordings", "names", "connect");
    private static final Duration WATCH_STEP = Duration.ofMinutes(5);

    private final OwnerSource owners = new OwnerSource(new Random(1));
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final TicketingClient client;
    private final WindowProcess console;
    private final WindowProcess empty;
    private int locks;

    private IdleBenchmark(HostPort server, WindowProcess console, WindowProcess empty) {
        this.client = NettyTicketingClient.open(ClientOptions.to(server));
        this.console = console;
        this.empty = empty;
    }

    public static void main(String[] arguments) throws Exception {
        Duration each = Duration.ofSeconds(Long.parseLong(arguments[0]));
        Duration afterwards = Duration.ofMinutes(Long.parseLong(arguments[1]));
        List<String> options = ManagementFactory.getRuntimeMXBean().getInputArguments();
        if (!(TicketingServer.start(ServerConfig.sandbox()) instanceof StartOutcome.Started(TicketingServer server))) {
            throw new IllegalStateException("The server did not start.");
        }
        HostPort address = server.addresses().getFirst().address();
        String observer = server.observerAddress().orElseThrow().toString();
        int code = 1;
        try (WindowProcess empty = WindowProcess.start(options);
                WindowProcess console = WindowProcess.start(
                        options, "console", "--server", address.toString(), "--observer", observer)) {
            new IdleBenchmark(address, console, empty).run(each, afterwards);
            code = 0;
        } catch (IOException failed) {
            System.err.println("bench: " + failed.getMessage());
        }
        System.exit(code);
    }

    private void run(Duration each, Duration afterwards) throws IOException, InterruptedException {
        console.send("overview");
        // The JIT compiler works for a while after the start, and this benchmark is about the rest of the day.
        Thread.sleep(each);
        System.out.println("                                         console          empty window");
        measure("Overview, silent server", each);
        Future<?> load = timer.scheduleAtFixedRate(this::lock, 0, LOCK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
        Thread.sleep(each.dividedBy(2));
        measure("Overview, 10 locks a second", each);
        console.send("keys");
        measure("Keys, 10 locks a second", each);
        console.send(MeasuredWindow.SELECT + "orders:0");
        measure("Keys with details, the same", each);
        console.send(MeasuredWindow.TOGGLE_EVENTS);
        measure("Keys with details and events", each);
        console.send("events");
        measure("Events, the same", each);
        for (String view : OTHER_VIEWS) {
            console.send(view);
            Thread.sleep(VISIT);
        }
        console.send("overview");
        measure("Overview, after every view", each);

        for (long step = 1; step <= afterwards.dividedBy(WATCH_STEP); step++) {
            measure("Overview, " + step * WATCH_STEP.toMinutes() + " minutes later", WATCH_STEP);
        }
        // This case is the last, because a window cannot be restored on a virtual screen without a window manager.
        console.send(MeasuredWindow.MINIMISE);
        empty.send(MeasuredWindow.MINIMISE);
        measure("minimised, 10 locks a second", each);
        load.cancel(false);
        measure("minimised, silent server", each);
    }

    private void lock() {
        KeySet keys = KeySet.of(Key.of("orders:" + locks++ % KEYS));
        var _ = client.acquire(new AcquireRequest(keys, 0, LEASE_SECONDS, owners.next()))
                .thenAcceptAsync(
                        outcome -> {
                            if (outcome instanceof AcquireOutcome.Granted(long token)) {
                                var _ = client.release(new ReleaseRequest(keys, token));
                            }
                        },
                        CompletableFuture.delayedExecutor(HOLD_MILLIS, TimeUnit.MILLISECONDS));
    }

    private void measure(String name, Duration length) throws IOException, InterruptedException {
        Thread.sleep(SETTLE);
        Duration consoleBefore = console.processorTime();
        Duration emptyBefore = empty.processorTime();
        long startNanos = System.nanoTime();
        Thread.sleep(length);
        double elapsedNanos = System.nanoTime() - startNanos;
        System.out.printf(
                "%-32s %5.1f %% %8s    %5.1f %% %8s%n",
                name,
                100 * console.processorTime().minus(consoleBefore).toNanos() / elapsedNanos,
                console.residentMemory(),
                100 * empty.processorTime().minus(emptyBefore).toNanos() / elapsedNanos,
                empty.residentMemory());
    }
}
