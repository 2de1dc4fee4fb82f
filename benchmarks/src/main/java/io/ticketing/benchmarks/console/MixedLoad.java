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
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Generates a realistic load: clients that contend for hot keys, hold locks for a long time, crash while holding a
 * lock, and fill a queue to its limit. The number of clients and requests is bounded, and a fixed seed makes their
 * choices repeatable.
 */
final class MixedLoad implements AutoCloseable {
    private static final long SEED = 20_261_201L;

    private final List<NettyTicketingClient> clients = new ArrayList<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    private final HostPort server;
    private final Random seeds = new Random(SEED);

    private MixedLoad(HostPort server) {
        this.server = server;
    }

    /** Starts the load against the server at this address. Close the result to stop the load. */
    static MixedLoad start(HostPort server) {
        MixedLoad load = new MixedLoad(server);
        load.begin();
        return load;
    }

    private void begin() {
        for (int i = 0; i < 6; i++) {
            run(open(), MixedLoadKeys.HOT, WorkerTiming.HASTY, 3);
        }
        for (int i = 0; i < 4; i++) {
            run(open(), MixedLoadKeys.ALL, WorkerTiming.STEADY, 2);
        }
        run(open(), MixedLoadKeys.SLOW, WorkerTiming.SLOW, 2);
        run(open(), List.of(MixedLoadKeys.CROWDED), WorkerTiming.CROWD, 72);
        Random random = new Random(seeds.nextLong());
        repeat(() -> crashWhileHolding(random));
    }

    private NettyTicketingClient open() {
        NettyTicketingClient client = NettyTicketingClient.open(ClientOptions.to(server));
        clients.add(client);
        return client;
    }

    private void run(NettyTicketingClient client, List<String> keys, WorkerTiming timing, int tasks) {
        OwnerSource owners = new OwnerSource(seeds);
        for (int i = 0; i < tasks; i++) {
            Random random = new Random(seeds.nextLong());
            repeat(() -> work(client, owners.next(), keys, timing, random));
        }
    }

    /** One iteration of a client's loop. It returns the pause before the next iteration, in milliseconds. */
    private interface Round {
        int run() throws InterruptedException;
    }

    private void repeat(Round round) {
        threads.execute(() -> {
            try {
                while (true) {
                    Thread.sleep(round.run());
                }
            } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private static int work(TicketingClient client, long owner, List<String> keys, WorkerTiming timing, Random random)
            throws InterruptedException {
        KeySet key = oneOf(keys, random);
        AcquireRequest request = new AcquireRequest(key, timing.waitSeconds(random), timing.leaseSeconds(), owner);
        if (client.acquire(request).join() instanceof AcquireOutcome.Granted(long token)) {
            Thread.sleep(timing.holdMillis(random));
            var _ = client.release(new ReleaseRequest(key, token)).join();
        }
        return timing.pauseMillis(random);
    }

    /** Acquires a key and disconnects without releasing it, so that its lease expires. */
    private int crashWhileHolding(Random random) throws InterruptedException {
        KeySet key = oneOf(MixedLoadKeys.ABANDONED, random);
        try (TicketingClient client = NettyTicketingClient.open(ClientOptions.to(server))) {
            var _ = client.acquire(new AcquireRequest(key, 20, random.nextInt(6, 14), random.nextLong()))
                    .join();
            Thread.sleep(random.nextInt(500, 2_000));
        }
        return random.nextInt(3_000, 9_000);
    }

    private static KeySet oneOf(List<String> keys, Random random) {
        return KeySet.of(Key.of(keys.get(random.nextInt(keys.size()))));
    }

    @Override
    public void close() {
        threads.shutdownNow();
        clients.forEach(NettyTicketingClient::close);
    }
}
