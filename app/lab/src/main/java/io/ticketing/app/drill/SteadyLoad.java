package io.ticketing.app.drill;

import io.ticketing.client.TicketingClient;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Generates light, endless lock traffic and measures how each injected fault affects it. The traffic runs in rounds
 * that use separate keys, so that the requests and replies of each round are complete and few enough to check for
 * violations. Use it from one thread at a time.
 */
final class SteadyLoad implements AutoCloseable {
    static final DrillPlan PLAN =
            DrillPlan.of(Fault.BY_HAND, 2, 1, DrillPlan.AFTER_SECONDS).light();

    /**
     * The minimum length of a measurement. It is longer than an election, a lease, and the time for which a leader
     * tolerates a slow disk.
     */
    private static final long MIN_NANOS = TimeUnit.SECONDS.toNanos(6);

    private static final long RECOVERED_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long ROUND_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final TicketingClient client;
    private final LeaderLog nodes;
    private final BiConsumer<DrillResult, Boolean> measured;
    private final ClientSpans spans = new ClientSpans();
    private int round;
    private Load load;
    private @Nullable Injection measuring;
    private boolean isCombined;

    /**
     * Starts the load.
     *
     * @param measured called on another thread with each result and with whether other faults were active too
     */
    SteadyLoad(TicketingClient client, LeaderLog nodes, BiConsumer<DrillResult, Boolean> measured) {
        this.client = client;
        this.nodes = nodes;
        this.measured = measured;
        this.load = nextRound();
    }

    private Load nextRound() {
        Load next = new Load(PLAN, client, new Random(), "r" + ++round + "-", spans);
        next.start();
        return next;
    }

    /** Starts to measure a fault. A fault that is injected during a measurement becomes part of that measurement. */
    void measure(Injection injection, boolean besideOthers) {
        isCombined = besideOthers || measuring != null;
        if (measuring == null) {
            measuring = injection;
        }
    }

    boolean isMeasuring() {
        return measuring != null;
    }

    ClientSpans spans() {
        return spans;
    }

    /**
     * Starts a new round of traffic and measures the old one, once clients are served again after a fault or after two
     * minutes.
     */
    void tick(long nowNanos) {
        Injection fault = measuring;
        long ageNanos = nowNanos - (fault == null ? load.counts().startNanos() : fault.atNanos());
        boolean hasRecovered =
                fault != null && ageNanos > MIN_NANOS && spans.wasServed(nowNanos - RECOVERED_NANOS, nowNanos);
        if (hasRecovered || ageNanos > ROUND_NANOS) {
            Load ended = load;
            boolean combined = isCombined;
            load = nextRound();
            measuring = null;
            Thread.ofPlatform().daemon().name("lab-check").start(() -> check(ended, fault, combined, nowNanos));
        }
    }

    private void check(Load ended, @Nullable Injection fault, boolean combined, long endNanos) {
        ended.close();
        if (fault != null) {
            Measurements figures =
                    new Measurements(ended.history(), ended.counts(), endNanos, endNanos, fault, nodes.changes());
            measured.accept(figures.result(new QueueProbe.Order(List.of(), List.of())), combined);
        }
    }

    /** Closes the client first, because that completes the requests that workers are waiting for. */
    @Override
    public void close() {
        client.close();
        load.close();
    }
}
