package io.ticketing.server.journal;

import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.LockWatcher;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Knows the hosts that are connected as clients, and so could release a lock. The lock table's thread writes this object, and
 * any thread may ask it.
 */
final class ClientHosts implements LockWatcher {
    /** A relay reports a connection before the server has checked its token. By this time, a wrong one has ended it. */
    static final long SETTLED_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final LongSupplier nanoTime;
    private final Map<Long, Client> open = new ConcurrentHashMap<>();

    private record Client(String host, long sinceNanos) {}

    ClientHosts(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    @Override
    public void onConnectionOpened(ConnectionInfo connection, long nowNanos) {
        open.put(connection.number(), new Client(connection.remote().host(), nanoTime.getAsLong()));
    }

    @Override
    public void onConnectionClosed(ConnectionInfo connection, long nowNanos) {
        open.remove(connection.number());
    }

    boolean includes(String host) {
        long nowNanos = nanoTime.getAsLong();
        return open.values().stream()
                .anyMatch(client -> client.host().equals(host) && nowNanos - client.sinceNanos() >= SETTLED_NANOS);
    }
}
