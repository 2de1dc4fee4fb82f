package io.ticketing.benchmarks.server;

import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures what recording its history, writing its journal, or serving ten observers costs a server. It measures at full
 * load, and at a rate that is low enough for every event to be delivered. Each measurement uses a new server, so that no
 * backlog carries over into the next one. Run it with {@code ./bench history}, {@code journal} or {@code observers}.
 */
final class OverheadBenchmark {
    /**
     * A measurement must be longer than the interval at which the server writes changes to its history, or the
     * measurement could miss that work.
     */
    private static final Duration FULL_LOAD_SAMPLE = Duration.ofMillis(550);

    private static final Duration PACED_SAMPLE = Duration.ofMillis(2_200);
    private static final List<String> HISTORY = List.of("--history", "target/bench-history", "--history-age", "1min");
    private static final int WARM_UP_ROUNDS = 5;
    private static final int HELD_KEYS = 1_000;
    private static final int FREE_KEYS = 8_000;
    /** 25 operations every 10 ms, with four events each, make 10,000 events a second. */
    private static final int PACED_OPERATIONS = 25;

    private static final long PACE_NANOS = 10_000_000;

    private final MeasuredProcess process;
    private final Setup with;
    private final Setup without;

    private record Setup(int observers, boolean writesJournal, List<String> flags) {
        Setup(int observers, List<String> flags) {
            this(observers, false, flags);
        }
    }

    private OverheadBenchmark(MeasuredProcess process, Setup with, Setup without) {
        this.process = process;
        this.with = with;
        this.without = without;
    }

    public static void main(String[] arguments) throws Exception {
        int rounds = arguments.length > 1 ? Math.max(6, Integer.parseInt(arguments[1])) : 200;
        try (MeasuredProcess process = new MeasuredProcess()) {
            if (arguments[0].equals("history")) {
                new OverheadBenchmark(process, new Setup(0, HISTORY), new Setup(0, List.of("--history-memory", "0")))
                        .run(rounds, 5);
            } else if (arguments[0].equals("journal")) {
                new OverheadBenchmark(process, new Setup(0, true, HISTORY), new Setup(0, HISTORY)).run(rounds, 5);
            } else {
                new OverheadBenchmark(process, new Setup(10, List.of()), new Setup(0, List.of())).run(rounds, 15);
            }
        }
    }

    private void run(int rounds, int goalPercent) throws Exception {
        var _ = compare(1, true);
        var _ = compare(WARM_UP_ROUNDS, false);
        PairedSamples full = compare(rounds, false);
        Estimate throughput = full.ratio(Sample::perSecond);
        System.out.printf(
                "full load, %d rounds, ratio of with to without: throughput %s, processor time per operation %s%n",
                rounds, throughput, full.ratio(Sample::processorMicrosPerOperation));
        print(full);
        System.out.printf(
                "costs under %d %% of the throughput: %s%n",
                goalPercent, throughput.verdictIfAbove(1 - goalPercent / 100.0));
        System.out.println("10,000 events a second:");
        var _ = sample(with, true);
        print(compare(Math.ceilDiv(rounds, 25), true));
    }

    private static void print(PairedSamples rounds) {
        print("with", rounds.totalWith());
        print("without", rounds.totalWithout());
    }

    private static void print(String name, Sample all) {
        System.out.printf(
                "  %-7s %,.0f operations/s, %.2f µs of processor time each, %.1f %% of a core%n",
                name, all.perSecond(), all.processorMicrosPerOperation(), all.percentOfACore());
    }

    private PairedSamples compare(int rounds, boolean isPaced) throws Exception {
        return PairedSamples.run(rounds, () -> sample(with, isPaced), () -> sample(without, isPaced));
    }

    private Sample sample(Setup setup, boolean isPaced) throws Exception {
        MeasuredProcess.Addresses server = process.serve(setup.flags().toArray(String[]::new));
        List<BareObserver> observers = new ArrayList<>();
        try (BareClient client = new BareClient(server.clients());
                BareJournalWriter _ = setup.writesJournal() ? new BareJournalWriter(server.observers()) : null) {
            client.hold(0, HELD_KEYS);
            while (observers.size() < setup.observers()) {
                observers.add(new BareObserver(server.observers()));
            }
            for (BareObserver observer : observers) {
                observer.awaitSnapshot();
            }
            Sample sample = isPaced
                    ? process.measure(PACED_SAMPLE, () -> paced(client))
                    : process.measure(FULL_LOAD_SAMPLE, () -> full(server.clients()));
            for (BareObserver observer : observers) {
                observer.close();
            }
            return sample;
        }
    }

    private static int paced(BareClient client) throws IOException {
        LockSupport.parkNanos(PACE_NANOS - Math.floorMod(System.nanoTime(), PACE_NANOS));
        return client.operate(PACED_OPERATIONS);
    }

    private static int full(HostPort server) throws InterruptedException {
        var _ = Workload.run(server, FREE_KEYS, true);
        return Workload.OPERATIONS;
    }
}
