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
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * A busy server for the console to observe. Its two arguments are the number of held keys and the number of events a
 * second. One of the keys always has 200 waiters. The process exits when its standard input is closed.
 *
 * <p>Each change releases a key and acquires it again. That makes four events: two requests and their outcomes.
 */
final class CrowdedServer {

    static final int WAITERS = 200;
    static final Key CONTENDED_KEY = Key.of("crowded");

    private static final int EVENTS_PER_CHANGE = 4;
    private static final int STEP_MILLIS = 10;
    private static final int LONG_SECONDS = 65_000;
    private static final int MAX_IN_FLIGHT = 1_000;

    private final OwnerSource owners = new OwnerSource(new Random(1));
    private final Random random = new Random(2);
    private final AtomicLongArray tokens;
    private final int changesPerSecond;
    private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final HostPort address;
    private final TicketingClient client;

    private CrowdedServer(HostPort address, int keys, int eventsPerSecond) {
        // The key with the waiters counts as one of the keys.
        this.tokens = new AtomicLongArray(keys - 1);
        this.changesPerSecond = eventsPerSecond / EVENTS_PER_CHANGE;
        this.address = address;
        this.client = NettyTicketingClient.open(ClientOptions.to(address));
    }

    public static void main(String[] arguments) throws Exception {
        if (!(TicketingServer.start(ServerConfig.sandbox()) instanceof StartOutcome.Started(TicketingServer server))) {
            throw new IllegalStateException("The server did not start.");
        }
        HostPort address = server.addresses().getFirst().address();
        new CrowdedServer(address, Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1])).begin();
        System.out.println("ready " + address + " " + server.observerAddress().orElseThrow());
        awaitEndOfInput();
        Runtime.getRuntime().halt(0);
    }

    private static void awaitEndOfInput() throws IOException {
        while (System.in.read() >= 0) {
            // The parent process writes nothing. The input ends when the parent exits.
        }
    }

    private void begin() throws InterruptedException {
        for (int i = 0; i < tokens.length(); i++) {
            inFlight.acquire();
            acquire(i).whenComplete((_, _) -> inFlight.release());
        }
        inFlight.acquire(MAX_IN_FLIGHT);
        inFlight.release(MAX_IN_FLIGHT);
        TicketingClient crowd = NettyTicketingClient.open(ClientOptions.to(address));
        for (int i = 0; i <= WAITERS; i++) {
            contend(crowd);
        }
        var _ = timer.scheduleAtFixedRate(this::change, STEP_MILLIS, STEP_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void change() {
        for (int i = 0; i < changesPerSecond * STEP_MILLIS / 1_000; i++) {
            int key = random.nextInt(tokens.length());
            long token = tokens.getAndSet(key, 0);
            if (token != 0 && inFlight.tryAcquire()) {
                var _ = client.release(new ReleaseRequest(keyOf(key), token))
                        .thenCompose(_ -> acquire(key))
                        .whenComplete((_, _) -> inFlight.release());
            }
        }
    }

    private CompletionStage<AcquireOutcome> acquire(int key) {
        return client.acquire(new AcquireRequest(keyOf(key), 0, LONG_SECONDS, owners.next()))
                .whenComplete((outcome, _) -> {
                    if (outcome instanceof AcquireOutcome.Granted(long token)) {
                        tokens.set(key, token);
                    }
                });
    }

    private static KeySet keyOf(int key) {
        return KeySet.of(Key.of("bench:" + key));
    }

    /**
     * Acquires the contended key, holds it for a second and queues again, so that the number of waiters stays constant.
     */
    private void contend(TicketingClient crowd) {
        var _ = crowd.acquire(new AcquireRequest(KeySet.of(CONTENDED_KEY), LONG_SECONDS, LONG_SECONDS, owners.next()))
                .thenAcceptAsync(
                        outcome -> {
                            if (outcome instanceof AcquireOutcome.Granted(long token)) {
                                contend(crowd);
                                var _ = crowd.release(new ReleaseRequest(KeySet.of(CONTENDED_KEY), token));
                            }
                        },
                        CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
    }
}
