package io.ticketing.benchmarks.monitor;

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
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Takes locks at a steady rate, and holds each for a moment. Most keys are new, and every tenth is one of a few. */
final class SteadyLoad implements AutoCloseable {
    /** A lock is requested, granted, asked to be released, and released. */
    static final int EVENTS_PER_LOCK = 4;

    private static final List<String> FAMILIES = List.of("order:", "user:", "cart:", "invoice:", "stock:");
    private static final int TICK_MILLIS = 10;
    private static final int HOLD_MILLIS = 20;
    private static final int SHARED_KEYS = 20;
    private static final int TIMEOUT_SECONDS = 30;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Random random = new Random(1);
    private final OwnerSource owners = new OwnerSource(random);
    private final TicketingClient client;
    private final long startNanos = System.nanoTime();
    private long locks;

    SteadyLoad(HostPort server, int locksPerSecond) {
        client = NettyTicketingClient.open(ClientOptions.to(server));
        var _ = timer.scheduleAtFixedRate(() -> catchUp(locksPerSecond), 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void catchUp(int locksPerSecond) {
        long due = TimeUnit.NANOSECONDS.toSeconds((System.nanoTime() - startNanos) * locksPerSecond);
        for (; locks < due; locks++) {
            lock(
                    locks % 10 == 0
                            ? "payment:" + random.nextInt(SHARED_KEYS)
                            : FAMILIES.get(random.nextInt(FAMILIES.size())) + random.nextInt(1_000_000));
        }
    }

    private void lock(String key) {
        KeySet keys = KeySet.of(Key.of(key));
        var _ = client.acquire(new AcquireRequest(keys, TIMEOUT_SECONDS, TIMEOUT_SECONDS, owners.next()))
                .thenAccept(outcome -> {
                    if (outcome instanceof AcquireOutcome.Granted(long token)) {
                        var _ = timer.schedule(() -> release(keys, token), HOLD_MILLIS, TimeUnit.MILLISECONDS);
                    }
                });
    }

    private void release(KeySet keys, long token) {
        var _ = client.release(new ReleaseRequest(keys, token));
    }

    @Override
    public void close() {
        timer.close();
        client.close();
    }
}
