package io.ticketing.app.drills.demo.sandbox;

import io.ticketing.client.OwnerSource;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.NotServed;
import io.ticketing.server.loop.ReplySink;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** One connection of a simulated client program. Use it only on the server's loop thread. */
public final class SimulatedClient {
    /** The time that a reply takes to reach the client. */
    private static final double LATENCY_SECONDS = 0.000_3;

    private final TicketingServer server;
    private final SimulatedClients simulation;
    private final OwnerSource owners;
    private final Map<Long, Consumer<Effect.Reply>> unanswered = new HashMap<>();
    private final Set<Effect.Granted> toRelease = new LinkedHashSet<>();
    private final ConnectionInfo connection;

    SimulatedClient(TicketingServer server, SimulatedClients simulation, HostPort address) {
        this.server = server;
        this.simulation = simulation;
        this.owners = new OwnerSource(simulation.random());
        server.figures().accepted();
        this.connection = server.loop().connect(address, WireVersion.V0_3, new Replies());
    }

    /**
     * Acquires the key and, if it is granted, releases it after the work.
     *
     * @param then runs after the release or the refusal
     */
    public void work(String key, int waitSeconds, int leaseSeconds, double workSeconds, Runnable then) {
        work(key, waitSeconds, leaseSeconds, workSeconds, then, then);
    }

    /** Works under the key, and goes on in one way after the release and in another after a refusal. */
    public void work(
            String key, int waitSeconds, int leaseSeconds, double workSeconds, Runnable released, Runnable refused) {
        acquire(key, waitSeconds, leaseSeconds, reply -> {
            if (reply instanceof Effect.Granted grant) {
                toRelease.add(grant);
                simulation.after(LATENCY_SECONDS + workSeconds, () -> {
                    release(grant);
                    released.run();
                });
            } else {
                simulation.after(LATENCY_SECONDS, refused);
            }
        });
    }

    /** Acquires the key without waiting, and lets its lease expire. */
    public void holdUntilExpiry(String key, int leaseSeconds) {
        acquire(key, 0, leaseSeconds, _ -> {});
    }

    private void acquire(String key, int waitSeconds, int leaseSeconds, Consumer<Effect.Reply> replied) {
        long owner = owners.next();
        unanswered.put(owner, replied);
        server.loop()
                .apply(new Command.Acquire(
                        new Requester(connection.number(), owner),
                        KeySet.of(Key.of(key)),
                        owner,
                        TimeUnit.SECONDS.toNanos(waitSeconds),
                        TimeUnit.SECONDS.toNanos(leaseSeconds)));
    }

    private void release(Effect.Granted grant) {
        toRelease.remove(grant);
        server.loop().apply(new Command.Release(grant.requester(), grant.keys(), grant.fencingToken()));
    }

    /** Releases the keys that the client is working with, and closes the connection. */
    void disconnect() {
        // A release can hand the key to another request of this same client.
        while (!toRelease.isEmpty()) {
            List.copyOf(toRelease).forEach(this::release);
        }
        server.loop().disconnect(connection);
        server.figures().closed();
    }

    /** Passes the reply to each acquire to its callback. The replies to releases have no callback. */
    private final class Replies implements ReplySink {
        @Override
        public void reply(Effect.Reply reply) {
            Consumer<Effect.Reply> replied = unanswered.remove(reply.requester().correlation());
            if (replied != null) {
                replied.accept(reply);
            }
        }

        @Override
        public void notServed(Requester requester, boolean isAcquire, NotServed why) {
            unanswered.remove(requester.correlation());
        }

        @Override
        public void leaderChanged(int slot) {}

        @Override
        public void flush() {}
    }
}
