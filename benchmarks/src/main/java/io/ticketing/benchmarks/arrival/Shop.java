package io.ticketing.benchmarks.arrival;

import io.ticketing.app.drills.demo.sandbox.SimulatedClient;
import io.ticketing.app.drills.demo.sandbox.SimulatedClients;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The clients of a busy shop. Twenty hosts lock orders, profiles and stock, and six workers take turns on one key until one
 * of them hangs. Use it only on the server's loop thread.
 */
final class Shop {
    static final String KEY = "payment:settle";
    static final String CULPRIT = "10.0.8.3";
    static final Duration HANG_AGE = Duration.ofMinutes(10);

    /** What the six workers take together, which is part of the rate. */
    static final int WORKERS_PER_SECOND = 10;

    private static final int WAIT_SECONDS = 10;
    private static final int HANG_SECONDS = 3 * 3_600;
    private static final double WORK_SECONDS = 0.02;
    private static final double TICK_SECONDS = 0.01;

    private final SimulatedClients clients;
    private final List<SimulatedClient> hosts;
    private final int locksPerSecond;
    private final double startSeconds;
    private long locks;

    private Shop(SimulatedClients clients, int locksPerSecond) {
        this.clients = clients;
        this.locksPerSecond = locksPerSecond - WORKERS_PER_SECOND;
        startSeconds = clients.seconds();
        hosts = IntStream.rangeClosed(1, 20)
                .mapToObj(number -> clients.connect("10.0.9." + number))
                .toList();
    }

    static void open(SimulatedClients clients, int locksPerSecond) {
        Shop shop = new Shop(clients, locksPerSecond);
        shop.tick();
        for (int number = 1; number <= 6; number++) {
            String host = "10.0.8." + number;
            shop.settle(clients.connect(host), host.equals(CULPRIT));
        }
    }

    private void tick() {
        for (long due = (long) ((clients.seconds() - startSeconds) * locksPerSecond); locks < due; locks++) {
            hosts.get(clients.random().nextInt(hosts.size())).work(anyKey(), WAIT_SECONDS, 30, WORK_SECONDS, () -> {});
        }
        clients.after(TICK_SECONDS, this::tick);
    }

    private String anyKey() {
        int draw = clients.random().nextInt(10);
        if (draw < 6) {
            return "order:" + (10_000_000 + locks);
        }
        return draw < 9
                ? "user:" + clients.random().nextInt(200_000) + ":profile"
                : "stock:" + clients.random().nextInt(20_000);
    }

    private void settle(SimulatedClient worker, boolean willHang) {
        boolean hangs = willHang && clients.seconds() >= -HANG_AGE.toSeconds();
        worker.work(
                KEY,
                WAIT_SECONDS,
                HANG_SECONDS,
                hangs ? HANG_SECONDS : WORK_SECONDS,
                () -> clients.after(clients.random().nextDouble(0.2, 1), () -> settle(worker, willHang)));
    }
}
