package io.ticketing.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.lock.LockException;
import io.ticketing.lock.Locks;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Checks that after an orderly stop of a server or a client, every held key has a holder that was told of it. Workers
 * compete for keys with long leases during the stop, and release every grant that they hear of. So every key must be
 * free in the end.
 */
public final class OrderlyStops {
    private static final int KEYS = 8;
    private static final Duration LEASE = Duration.ofSeconds(250);
    private static final Duration WAIT = Duration.ofSeconds(3);
    /** A client that gives up on a slow server causes an unknown outcome, which is not the server's fault. */
    private static final Duration REPLY_GRACE = Duration.ofSeconds(30);

    private static final AtomicLong UNIQUE = new AtomicLong();

    private final List<ClientOptions> ports;
    private final List<String> keys = IntStream.range(0, KEYS)
            .mapToObj(i -> "orderly-" + UNIQUE.incrementAndGet())
            .toList();
    private final List<Thread> workers = new ArrayList<>();
    private final AtomicLong grants = new AtomicLong();
    private volatile boolean ending;

    /** Stops something in an orderly way, and starts again what the service needs. */
    public interface Stop {
        void run() throws Exception;
    }

    private OrderlyStops(List<ClientOptions> ports) {
        this.ports =
                ports.stream().map(port -> port.withReplyGrace(REPLY_GRACE)).toList();
    }

    /** Checks a stop of servers. Each of the options gets a client of its own. */
    public static void assertNoKeyIsStranded(List<ClientOptions> ports, Stop stop) throws Exception {
        new OrderlyStops(ports).check(stop);
    }

    /** Checks a program that closes its {@link Locks} while its threads and other clients compete for the keys. */
    public static void assertClosingStrandsNoKey(List<ClientOptions> ports) throws Exception {
        OrderlyStops run = new OrderlyStops(ports);
        run.check(() -> run.ports.forEach(run::runProgram));
    }

    private void check(Stop stop) throws Exception {
        List<NettyTicketingClient> clients =
                ports.stream().map(NettyTicketingClient::open).toList();
        try {
            clients.forEach(client -> startWorkers(key -> work(client, key)));
            await().until(() -> grants.get() > 10 * KEYS);
            stop.run();
            ending = true;
            await().until(() -> workers.stream().noneMatch(Thread::isAlive));
            assertThat(keys.stream().filter(key -> !isFree(clients.get(0), key)).toList())
                    .as("keys that are held although no client knows their token")
                    .isEmpty();
        } finally {
            ending = true;
            clients.forEach(NettyTicketingClient::close);
        }
    }

    private void startWorkers(Consumer<String> work) {
        for (int i = 0; i < 2 * KEYS; i++) {
            String key = keys.get(i % KEYS);
            Thread worker = new Thread(() -> work.accept(key));
            worker.setDaemon(true);
            workers.add(worker);
            worker.start();
        }
    }

    private void work(TicketingClient client, String key) {
        while (!ending) {
            acquireAndRelease(client, key);
        }
    }

    private boolean isFree(TicketingClient client, String key) {
        return await().until(
                                () -> acquireAndRelease(client, key),
                                outcome -> outcome instanceof AcquireOutcome.Granted
                                        || outcome instanceof AcquireOutcome.TimedOut)
                instanceof AcquireOutcome.Granted;
    }

    private AcquireOutcome acquireAndRelease(TicketingClient client, String key) {
        KeySet one = KeySet.of(Key.of(key));
        AcquireOutcome outcome = client.acquire(new AcquireRequest(
                        one, (int) WAIT.toSeconds(), (int) LEASE.toSeconds(), UNIQUE.incrementAndGet()))
                .join();
        if (outcome instanceof AcquireOutcome.Granted grant) {
            grants.incrementAndGet();
            ReleaseRequest release = new ReleaseRequest(one, grant.fencingToken());
            if (!isServed(client, release)) {
                await().until(() -> isServed(client, release));
            }
        }
        return outcome;
    }

    private static boolean isServed(TicketingClient client, ReleaseRequest release) {
        ReleaseOutcome outcome = client.release(release).join();
        return outcome instanceof ReleaseOutcome.Released || outcome instanceof ReleaseOutcome.NotCurrent;
    }

    private void runProgram(ClientOptions port) {
        Locks locks = Locks.connect(port);
        AtomicLong jobs = new AtomicLong();
        try {
            startWorkers(key -> {
                try {
                    while (!ending) {
                        locks.acquire(key, REPLY_GRACE, LEASE).close();
                        jobs.incrementAndGet();
                    }
                } catch (LockException | InterruptedException closed) {
                    // Closing ends the program's threads.
                }
            });
            await().until(() -> jobs.get() > 10 * KEYS);
        } finally {
            locks.close(REPLY_GRACE);
        }
    }
}
