package io.ticketing.app.sandbox;

import io.ticketing.app.intent.Sandbox;
import io.ticketing.app.localcluster.ClusterPlan;
import io.ticketing.app.localcluster.TemporaryCluster;
import io.ticketing.app.state.Endpoint;
import io.ticketing.app.state.Target;
import io.ticketing.app.state.Tokens;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.ServerConfig;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The sandbox in this process, on free ports of loopback. Started and closed by one thread. */
public final class EmbeddedSandbox implements Sandbox {
    private static final int NODES = 3;
    /** Small queues, so that a full one can be seen. */
    private static final LockLimits LIMITS = new LockLimits(64, 4_096, 1_000_000, 1_000, 1_024);

    private final Function<HostPort, AutoCloseable> load;
    private @Nullable TicketingServer server;
    private @Nullable AutoCloseable running;
    private @Nullable TemporaryCluster cluster;

    /**
     * A sandbox that does not run yet.
     *
     * @param load starts a demo load on the server at this address; closing it ends the load
     */
    public EmbeddedSandbox(Function<HostPort, AutoCloseable> load) {
        this.load = load;
    }

    @Override
    public Start start(boolean withLoad) {
        if (server != null) {
            return runningAt(server, withLoad);
        }
        return switch (TicketingServer.start(ServerConfig.sandbox().withLimits(LIMITS))) {
            case StartOutcome.Started(TicketingServer started) -> {
                server = started;
                yield runningAt(started, withLoad);
            }
            case StartOutcome.Failed(String problem) -> new Start.Failed(problem);
        };
    }

    private Start runningAt(TicketingServer started, boolean withLoad) {
        HostPort client = started.addresses().getFirst().address();
        if (!withLoad) {
            closeQuietly(running);
            running = null;
        } else if (running == null) {
            running = load.apply(client);
        }
        HostPort observer = started.observerAddress().orElse(client.observerByConvention());
        return new Start.Running(new Target("Sandbox", client, observer));
    }

    @Override
    public Start startCluster() {
        try {
            TemporaryCluster started =
                    cluster == null ? TemporaryCluster.start(NODES, WireVersion.V0_3, false) : cluster;
            cluster = started;
            return new Start.Running(targetOf(started.cluster().plan()));
        } catch (IOException cannot) {
            return new Start.Failed(String.valueOf(cannot.getMessage()));
        }
    }

    private static Target targetOf(ClusterPlan plan) {
        List<Endpoint> endpoints = plan.slots()
                .mapToObj(slot -> new Endpoint(plan.client(slot), plan.observer(slot)))
                .toList();
        return new Target("Local cluster", endpoints, Tokens.NONE);
    }

    @Override
    public void close() {
        closeQuietly(running);
        closeQuietly(server);
        closeQuietly(cluster);
        running = null;
        server = null;
        cluster = null;
    }

    private static void closeQuietly(@Nullable AutoCloseable closeable) {
        try {
            if (closeable != null) {
                closeable.close();
            }
        } catch (Exception onTheWayOut) {
            throw new IllegalStateException("The sandbox could not be closed.", onTheWayOut);
        }
    }
}
