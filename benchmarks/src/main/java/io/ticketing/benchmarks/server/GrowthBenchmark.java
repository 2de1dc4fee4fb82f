package io.ticketing.benchmarks.server;

import io.ticketing.benchmarks.server.GrowingServer.Dimension;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Measures the time per operation and the memory of a growing server, compared with a server that stays small. It also
 * measures the longest operation while a million leases expire. Run it with {@code ./bench growth}, and add
 * {@code --write} to update the table and chart in the manual.
 */
final class GrowthBenchmark {
    private static final Duration WARM_UP = Duration.ofSeconds(2);
    private static final Duration SAMPLE_LENGTH = Duration.ofMillis(60);
    private static final int ROUNDS = 30;
    private static final int LEASES = 1_000_000;
    private static final long SECOND = 1_000_000_000L;

    private GrowthBenchmark() {}

    public static void main(String[] arguments) throws Exception {
        try (MeasuredProcess small = new MeasuredProcess();
                MeasuredProcess large = new MeasuredProcess()) {
            List<GrowthReport.Series> all = new ArrayList<>();
            for (Dimension dimension : Dimension.values()) {
                all.add(grow(dimension, small, large));
            }
            GrowthReport report = new GrowthReport(all, longestOperationWhileLeasesExpire(large));
            System.out.print(report.markdown());
            if (List.of(arguments).contains("--write")) {
                report.writeInto(Path.of("../docs"));
            }
        }
    }

    private static GrowthReport.Series grow(Dimension dimension, MeasuredProcess small, MeasuredProcess large)
            throws Exception {
        try (GrowingServer baseline = new GrowingServer(small, dimension);
                GrowingServer growing = new GrowingServer(large, dimension)) {
            var _ = PairedSamples.run(1, () -> growing.operate(WARM_UP), () -> baseline.operate(WARM_UP));
            long bytesBefore = large.memoryBytes("smallest");
            // Measuring the memory runs a garbage collection, which shrinks the heap. The small reference server must
            // get the same treatment as the growing one.
            var _ = small.memoryBytes("smallest");
            NavigableMap<Integer, PairedSamples> bySize = new TreeMap<>();
            for (int size = dimension.smallest; size <= dimension.largest; size *= 10) {
                growing.growTo(size);
                bySize.put(
                        size,
                        PairedSamples.run(
                                ROUNDS, () -> growing.operate(SAMPLE_LENGTH), () -> baseline.operate(SAMPLE_LENGTH)));
            }
            long bytes = large.memoryBytes(dimension.name().toLowerCase(Locale.ROOT)) - bytesBefore;
            return new GrowthReport.Series(dimension.title, bySize, bytes / (dimension.largest - dimension.smallest));
        }
    }

    /**
     * Lets a million leases expire within a second, and runs one operation after another until the server has removed
     * all those keys. Returns the duration of the longest operation in nanoseconds.
     */
    private static long longestOperationWhileLeasesExpire(MeasuredProcess process) throws IOException {
        try (BareClient client = new BareClient(GrowingServer.serveWithRaisedLimits(process))) {
            long endNanos = System.nanoTime() + 8 * SECOND;
            client.hold(0, LEASES, () -> secondsUntil(endNanos));
            while (System.nanoTime() < endNanos) {
                client.operate(1);
            }
            long longestNanos = 0;
            long lastNanos = System.nanoTime();
            // The time for querying the key count is added to the next operation, so that a pause during the query is
            // not missed.
            for (int i = 0; i % 1_000 != 0 || process.counts().keys() > 0; i++) {
                client.operate(1);
                long nowNanos = System.nanoTime();
                longestNanos = Math.max(longestNanos, nowNanos - lastNanos);
                lastNanos = nowNanos;
            }
            return longestNanos;
        }
    }

    private static int secondsUntil(long endNanos) {
        long seconds = Math.ceilDiv(endNanos - System.nanoTime(), SECOND);
        if (seconds < 1) {
            throw new IllegalStateException(
                    "Granting the leases took longer than the leases last. Try again on a quieter machine.");
        }
        return (int) seconds;
    }
}
