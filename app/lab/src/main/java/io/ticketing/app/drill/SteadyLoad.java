package io.ticketing.app.drill;

import io.ticketing.client.TicketingClient;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A light load without end, which measures each fault as a drill does. It runs in rounds with keys of their own, so that each has a
 * whole history that is short enough to check. Used by one thread at a time.
 */
final class SteadyLoad implements AutoCloseable {
    static final DrillPlan PLAN =
            DrillPlan.of(Fault.BY_HAND, 2, 1, DrillPlan.AFTER_SECONDS).light();

    /** Longer than an election, a lease, and a leader's patience with its slow disk. */
    private static final long LEAST_NANOS = TimeUnit.SECONDS.toNanos(6);

    private static final long RECOVERED_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long ROUND_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final TicketingClient client;
    private final NodesSeen nodes;
    private final BiConsumer<DrillResult, Boolean> measured;
    private final ClientSpans spans = new ClientSpans();
    private int round;
    private Load load;
    private @Nullable Injection measuring;
    private boolean isCombined;

    /** @param measured told each result, and whether other faults had a part in it; on another thread */
    SteadyLoad(TicketingClient client, NodesSeen nodes, BiConsumer<DrillResult, Boolean> measured) {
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

    /** A fault that comes during a measurement becomes a part of that one. */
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

    /** Ends the round when clients are served again after a fault, or when it has grown long. */
    void tick(long nowNanos) {
        Injection fault = measuring;
        long ageNanos = nowNanos - (fault == null ? load.counts().startNanos() : fault.atNanos());
        boolean hasRecovered =
                fault != null && ageNanos > LEAST_NANOS && spans.wasServed(nowNanos - RECOVERED_NANOS, nowNanos);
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

    /** The client first, which answers the workers that wait. */
    @Override
    public void close() {
        client.close();
        load.close();
    }
}
