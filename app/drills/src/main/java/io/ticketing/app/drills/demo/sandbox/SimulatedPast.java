package io.ticketing.app.drills.demo.sandbox;

import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ServerConfig;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts one server in the past, with simulated clients that catch up with the present and then go on in real time. */
public final class SimulatedPast implements AutoCloseable {
    private final Duration length;
    private final Duration period;
    private final Consumer<SimulatedClients> script;
    private volatile @Nullable SimulatedClients clients;

    /**
     * Creates a past of this length.
     *
     * @param period the time between two samples of the server's history
     * @param script connects the clients and schedules their first requests
     */
    public SimulatedPast(Duration length, Duration period, Consumer<SimulatedClients> script) {
        this.length = length;
        this.period = period;
        this.script = script;
    }

    /** Returns when the server has recorded the whole past. */
    public StartOutcome start(ServerConfig config) {
        FastClocks clocks = new FastClocks(length);
        return TicketingServer.startAfter(
                server -> clientsOf(server).advance(clocks, period.toNanos()), config, clocks.clocks());
    }

    private SimulatedClients clientsOf(TicketingServer server) {
        SimulatedClients begun = clients;
        if (begun == null) {
            begun = new SimulatedClients(server, length);
            clients = begun;
            script.accept(begun);
        }
        return begun;
    }

    /** Stops the clients. Call it while the server still runs. */
    @Override
    public void close() {
        SimulatedClients begun = clients;
        if (begun != null) {
            begun.close();
        }
    }
}
