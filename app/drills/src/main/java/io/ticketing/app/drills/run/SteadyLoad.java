package io.ticketing.app.drills.run;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.results.DrillPlan;
import io.ticketing.app.drills.results.DrillResult;
import io.ticketing.app.drills.results.GrantGap;
import io.ticketing.app.operations.analysis.TestTraffic;
import io.ticketing.client.TicketingClient;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Generates light, endless lock traffic and measures how each injected fault affects it. The traffic runs in rounds
 * that use separate keys, so that the requests and replies of each round are complete and few enough to check for
 * violations. Use it from one thread at a time.
 */
final class SteadyLoad implements AutoCloseable {
    static final DrillPlan PLAN =
            DrillPlan.of(Fault.BY_HAND, 2, 1, DrillPlan.AFTER_SECONDS).light();

    private static final long RECOVERED_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long ROUND_NANOS = TimeUnit.MINUTES.toNanos(2);
    private static final long MAX_MEASUREMENT_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final TicketingClient client;
    private final RoleLog nodes;
    private final Consumer<DrillResult> measured;
    private final ClientSpans spans = new ClientSpans();
    private final RecentGaps gaps = new RecentGaps();
    private int round;
    private Load load;
    private @Nullable Injection measuring;

    /**
     * Starts the load.
     *
     * @param measured called on another thread with each result
     */
    SteadyLoad(TicketingClient client, RoleLog nodes, Consumer<DrillResult> measured) {
        this.client = client;
        this.nodes = nodes;
        this.measured = measured;
        this.load = nextRound();
    }

    private Load nextRound() {
        Load next =
                new Load(PLAN, client, new Random(), TestTraffic.KEY_TAG + "r" + ++round + "-", spans.andThen(gaps));
        next.start();
        return next;
    }

    /** Starts to measure a fault. A fault that is injected during a measurement becomes part of that measurement. */
    void measure(Injection injection) {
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

    List<GrantGap> gaps() {
        return gaps.all();
    }

    /**
     * Starts a new round of traffic when that is due. A round with a fault is measured once its faults have settled
     * and clients are served again, or after ten minutes.
     *
     * @param injections the recent faults in their current state
     * @param isRunning whether the process of the node at a slot is alive
     */
    void tick(long nowNanos, List<Injection> injections, IntPredicate isRunning) {
        if (measuring == null) {
            if (nowNanos - load.counts().startNanos() > ROUND_NANOS) {
                endRound(_ -> {});
            }
            return;
        }
        MeasuredFaults faults = MeasuredFaults.of(measuring, injections);
        boolean hasRecovered =
                faults.haveSettled(nowNanos, isRunning) && spans.wasServed(nowNanos - RECOVERED_NANOS, nowNanos);
        if (hasRecovered || nowNanos - faults.first().atNanos() > MAX_MEASUREMENT_NANOS) {
            measuring = null;
            endRound(ended -> check(ended, faults, nowNanos));
        }
    }

    private void endRound(Consumer<Load> afterLastReply) {
        Load ended = load;
        load = nextRound();
        Thread.ofPlatform().daemon().name("lab-check").start(() -> {
            ended.close();
            afterLastReply.accept(ended);
        });
    }

    private void check(Load ended, MeasuredFaults faults, long endNanos) {
        Measurements measurements = new Measurements(
                ended.history(),
                ended.counts(),
                faults.undoneNanos(endNanos),
                endNanos,
                faults.first(),
                nodes.changes());
        measured.accept(measurements.result(new QueueProbe.Order(List.of(), List.of()), faults.others()));
    }

    /** Closes the client first, because that completes the requests that workers are waiting for. */
    @Override
    public void close() {
        client.close();
        load.close();
    }
}
