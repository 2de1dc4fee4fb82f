package io.ticketing.app.bench;

import io.ticketing.protocol.HostPort;
import java.util.List;

/**
 * The throughput of a server that keeps its history in memory and on disk, as a ratio to that of one that keeps none, under {@link
 * Workload} in turn. Not a test: run {@code ./bench history [ROUNDS]}.
 */
final class HistoryBenchmark {
    private static final int WARM_UP_ROUNDS = 5;
    private static final List<Integer> KEY_COUNTS = List.of(32, 8_000);

    /** Longer than the history's pace, so that its work falls into the turn that caused it. */
    private static final long TURN_NANOS = 1_000_000_000L;

    private HistoryBenchmark() {}

    public static void main(String[] arguments) throws Exception {
        int rounds = arguments.length == 0 ? 41 : Integer.parseInt(arguments[0]);
        try (BenchedServers servers = new BenchedServers()) {
            HostPort with = servers.ours("0.4", "--observer", "127.0.0.1:0", "--history", "target/bench-history");
            HostPort without = servers.ours("0.4", "--observer", "127.0.0.1:0", "--history-memory", "0");
            for (int keyCount : KEY_COUNTS) {
                var _ = compare(with, without, keyCount, WARM_UP_ROUNDS);
            }
            for (int keyCount : KEY_COUNTS) {
                System.out.printf(
                        "%,d keys, median of %d rounds: ratio with history to without %s%n",
                        keyCount, rounds, compare(with, without, keyCount, rounds));
            }
        }
    }

    private static Ratios compare(HostPort with, HostPort without, int keyCount, int rounds)
            throws InterruptedException {
        Ratios ratios = new Ratios();
        for (int i = 0; i < rounds; i++) {
            ratios.add(runsPerSecond(with, keyCount), runsPerSecond(without, keyCount));
        }
        return ratios;
    }

    private static double runsPerSecond(HostPort server, int keyCount) throws InterruptedException {
        long startNanos = System.nanoTime();
        int runs = 0;
        while (System.nanoTime() - startNanos < TURN_NANOS) {
            var _ = Workload.run(server, keyCount, true);
            runs++;
        }
        return runs * 1e9 / (System.nanoTime() - startNanos);
    }
}
