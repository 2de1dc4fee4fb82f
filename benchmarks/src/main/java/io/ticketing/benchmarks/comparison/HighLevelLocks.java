package io.ticketing.benchmarks.comparison;

import io.ticketing.benchmarks.ServerProcesses;
import io.ticketing.client.ClientOptions;
import io.ticketing.lock.HeldLock;
import io.ticketing.lock.Locks;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReferenceArray;

/** Uses a server with default settings through {@link Locks}, which shows what that class adds to the low-level client. */
final class HighLevelLocks implements ComparedLocks {
    private static final Duration WAIT = Duration.ofSeconds(TicketingLocks.WAIT_SECONDS);
    private static final Duration LEASE = Duration.ofSeconds(TicketingLocks.LEASE_SECONDS);

    private final ServerProcesses servers = new ServerProcesses();
    private final Locks locks;
    private final AtomicReferenceArray<HeldLock> held = new AtomicReferenceArray<>(ContendedLoad.KEYS);

    HighLevelLocks(String launcher) throws IOException {
        locks = Locks.connect(ClientOptions.to(servers.launchServer(launcher, TicketingLocks.WIRE)));
    }

    @Override
    public String name() {
        return "Ticketing, through Locks";
    }

    @Override
    public long acquire(int key) throws InterruptedException {
        HeldLock lock = locks.acquire(ContendedLoad.KEY_NAMES.get(key), WAIT, LEASE);
        held.set(key, lock);
        return lock.fencingToken();
    }

    @Override
    public void release(int key, long fencingToken) {
        held.get(key).close();
    }

    @Override
    public void close() {
        locks.close();
        servers.close();
    }
}
