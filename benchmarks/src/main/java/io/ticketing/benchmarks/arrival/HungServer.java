package io.ticketing.benchmarks.arrival;

import io.ticketing.app.drills.demo.sandbox.SimulatedPast;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ConfigOutcome;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.ServerConfigReader;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** A server in this process whose history has the past of a {@link Shop}, which goes on in real time. */
record HungServer(TicketingServer server, ServerConfig config, SimulatedPast past, long startNanos)
        implements AutoCloseable {
    /** This is more than the 32 MiB of history that a reader downloads. */
    private static final long PAST_LOCKS = 600_000;

    /** The key's usual hold is seen only before the hang. */
    private static final Duration SHORTEST_PAST = Shop.HANG_AGE.plusMinutes(3);

    /** A sample takes the events of half a second at the history's default rate, so a longer period would lose some. */
    private static final Duration SAMPLE_EVERY = Duration.ofMillis(450);

    static HungServer start(int locksPerSecond) throws IOException {
        long startNanos = System.nanoTime();
        Duration length = Duration.ofSeconds(Math.clamp(PAST_LOCKS / locksPerSecond, SHORTEST_PAST.toSeconds(), 3_600));
        ServerFlags flags = ServerFlags.NONE
                .with(ServerSettings.LISTEN, "0.3=127.0.0.1:0")
                .with(ServerSettings.OBSERVER, "127.0.0.1:0")
                .with(
                        ServerSettings.HISTORY,
                        ArrivalBenchmark.WORK.resolve("history").toString());
        ServerConfig config =
                ((ConfigOutcome.Valid) ServerConfigReader.read(Optional.empty(), Map.of(), flags)).config();
        SimulatedPast past = new SimulatedPast(length, SAMPLE_EVERY, clients -> Shop.open(clients, locksPerSecond));
        StartOutcome outcome = past.start(config);
        if (!(outcome instanceof StartOutcome.Started(TicketingServer server))) {
            throw new IOException("The server did not start: " + outcome);
        }
        System.out.printf(
                "  generated %d minutes in %d s%n",
                length.toMinutes(), TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos));
        return new HungServer(server, config, past, startNanos);
    }

    Target target() {
        return new Target(
                "shop",
                server.addresses().getFirst().address(),
                server.observerAddress().orElseThrow());
    }

    /** Returns what a reader of the keys and the journal knows as soon as that is enough, or fails with what the server {@code lacks}. */
    ConsoleState await(Predicate<ConsoleState> isEnough, String lacks) throws IOException, InterruptedException {
        try (JournalReader reader = new JournalReader(target())) {
            return reader.await(isEnough, lacks);
        }
    }

    long hangSeconds() {
        return Shop.HANG_AGE.plusNanos(System.nanoTime() - startNanos).toSeconds();
    }

    @Override
    public void close() {
        past.close();
        server.close();
    }
}
