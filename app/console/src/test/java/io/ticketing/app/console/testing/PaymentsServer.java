package io.ticketing.app.console.testing;

import static org.awaitility.Awaitility.await;

import io.ticketing.app.drills.demo.PaymentsStory;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.ObserverOptions;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.loop.Clocks;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/**
 * A real server on which the demo's simulated incident in a payment service has run for 100 seconds. The server's
 * clocks skip that time, and afterwards run with the machine's clocks.
 */
public final class PaymentsServer implements AutoCloseable {
    private static final int SECONDS = 100;

    private final AtomicInteger skipped = new AtomicInteger();
    private final InstantSource wall = () -> Instant.now().minusSeconds(SECONDS - skipped.get());
    private final List<Instant> beginnings = new ArrayList<>();
    private final TicketingServer server;
    private final PaymentsStory story;

    public PaymentsServer(TestHistoryDirectory history) {
        LongSupplier machine = Clocks.system().nanoTime();
        Clocks clocks = new Clocks(() -> machine.getAsLong() + TimeUnit.SECONDS.toNanos(skipped.get()), wall);
        server = history.serve(clocks);
        story = new PaymentsStory(target().client());
        for (int second = 0; second < SECONDS; second++) {
            beginnings.add(wall.instant());
            story.playSecond();
            int blocked = Math.clamp(second / 2 - 4, 0, 40);
            awaitWaiters(blocked + (second >= 20 ? 3 : 0) + (second >= 30 ? 2 : 0));
            // The server samples its keys for its stored history in real time. Wait here so that a sample contains the
            // whole incident, however fast this loop runs. The crash at second 20 needs a sample of its own, or its
            // holder would seem to hang until the next one.
            // So do the first seconds, which show the usual hold: a few skipped seconds would look like an outage.
            if (second < 5 || second == 20 || (second > 32 && second < 36)) {
                history.awaitWrittenAfter(skipped::incrementAndGet);
            } else {
                skipped.incrementAndGet();
            }
        }
        story.playInRealTime();
    }

    public Target target() {
        return new Target(
                "payments",
                server.addresses().getFirst().address(),
                server.observerAddress().orElseThrow());
    }

    /**
     * Returns the clock times at which the given second of the simulated incident may be displayed. There are several,
     * because the second also took real time and the clocks are compared over a network.
     */
    public List<String> clockTimesOf(int second) {
        return LongStream.rangeClosed(
                        beginnings.get(second).getEpochSecond() - 1,
                        beginnings.get(second + 1).getEpochSecond() + 1)
                .mapToObj(epoch -> Formats.clockTime(epoch * 1_000))
                .toList();
    }

    /** Returns the address of a key's holder, as the server reports it. */
    String holderOf(String key) {
        CompletableFuture<List<ReportedKey>> keys = new CompletableFuture<>();
        try (ObserverClient _ = ObserverClient.start(
                ObserverOptions.to(target().observer(), "test"), ObserverSubscription.EVERYTHING, signal -> {
                    if (signal instanceof Signal.Snapshot snapshot) {
                        keys.complete(snapshot.keys());
                    }
                })) {
            return keys.orTimeout(1, TimeUnit.MINUTES).join().stream()
                    .filter(one -> one.key().equals(Key.of(key)))
                    .findFirst()
                    .map(ReportedKey::holder)
                    .orElseThrow()
                    .address();
        }
    }

    public void awaitWaiters(int count) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> CompletableFuture.supplyAsync(
                                        () -> server.loop().state().waiterCount(), server.loop())
                                .join()
                        == count);
    }

    @Override
    public void close() {
        story.close();
        server.close();
    }
}
