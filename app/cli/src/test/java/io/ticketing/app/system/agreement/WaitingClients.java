package io.ticketing.app.system.agreement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.ticketing.app.console.testing.ShownRows;
import io.ticketing.client.ClientOptions;
import io.ticketing.lock.Locks;
import io.ticketing.protocol.WireVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** One key that a client of the library holds and others wait for. It knows the true ages of the waits. */
final class WaitingClients implements AutoCloseable {
    /** Views round to seconds, and statistics are computed once a second. */
    static final double TOLERANCE_SECONDS = 1.9;

    private static final Duration LONG = Duration.ofMinutes(4);

    final String key;
    private final ClientOptions options;
    private final AutoCloseable held;
    private final CompletableFuture<Double> firstGrantSeconds = new CompletableFuture<>();
    private final List<Locks> clients = new ArrayList<>();
    private final List<Long> askedNanos = new ArrayList<>();
    private double excusedSeconds;

    WaitingClients(String key, ClientOptions options) throws InterruptedException {
        this.key = key;
        this.options = options;
        held = connect().acquire(key, LONG, LONG);
    }

    private Locks connect() {
        clients.add(Locks.connect(options));
        return clients.getLast();
    }

    void addWaiter() throws InterruptedException {
        Locks client = connect();
        // This proves the connection, so that the next request is queued at once.
        client.acquire("ready", LONG, LONG).close();
        long asked = System.nanoTime();
        askedNanos.add(asked);
        var _ = client.acquireAsync(key, LONG, LONG)
                .thenRun(() -> firstGrantSeconds.complete((System.nanoTime() - asked) / 1e9));
    }

    /** Lets a further client ask for the key in vain. */
    void timeOut() throws InterruptedException {
        Locks client = connect();
        client.acquire("ready", LONG, LONG).close();
        assertThat(client.tryAcquire(key, Duration.ofSeconds(1), LONG)).isEmpty();
    }

    /** Releases the key, and returns how many seconds the waiter that gets it has waited. */
    double handOver() throws Exception {
        held.close();
        return firstGrantSeconds.get(30, TimeUnit.SECONDS);
    }

    /** Wire 0.4 does not identify clients, so a waiter counts again with its new connection. */
    int clientsAfterOutage() {
        return clients.size() + (options.wire().orElseThrow() == WireVersion.V0_4 ? askedNanos.size() : 0);
    }

    /** Returns the true ages in seconds, the longest first. */
    List<Double> ages() {
        return askedNanos.stream()
                .map(asked -> (System.nanoTime() - asked) / 1e9)
                .toList();
    }

    void assertLongest(double seconds) {
        assertThat(seconds).as("the longest wait for %s", key).isCloseTo(ages().getFirst(), within(TOLERANCE_SECONDS));
    }

    /** Notes that the service was down for at most this long. Nobody is blamed for the waiting in that time. */
    void excuse(Duration outage) {
        excusedSeconds = outage.toMillis() / 1e3 * askedNanos.size();
    }

    void assertTotal(double seconds) {
        assertTotal(seconds, ages());
    }

    void assertTotal(double seconds, List<Double> ages) {
        double total = ages.stream().reduce(0.0, Double::sum);
        assertThat(seconds)
                .as("all waiting for %s", key)
                .isBetween(total - excusedSeconds - 2 * TOLERANCE_SECONDS, total + 2 * TOLERANCE_SECONDS);
    }

    void assertAges(Stream<String> shown) {
        assertThat(shown.map(ShownRows::seconds).sorted(Comparator.reverseOrder()))
                .as("the waits for %s", key)
                .zipSatisfy(ages(), (age, truth) -> assertThat(age).isCloseTo(truth, within(TOLERANCE_SECONDS)));
    }

    @Override
    public void close() {
        clients.reversed().forEach(Locks::close);
    }
}
