package io.ticketing.benchmarks.comparison;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * The figures of one run of a load.
 *
 * @param nodesMicros the processor time per operation of all nodes together
 * @param clientMicros the processor time per operation of this process, which generates the load
 */
record Round(double opsPerSecond, double p50Millis, double p99Millis, double nodesMicros, double clientMicros) {
    /** Takes each figure's own median, because a round of ordinary throughput can have the worst p99. */
    static Round medianOf(List<Round> rounds) {
        return new Round(
                median(rounds, Round::opsPerSecond),
                median(rounds, Round::p50Millis),
                median(rounds, Round::p99Millis),
                median(rounds, Round::nodesMicros),
                median(rounds, Round::clientMicros));
    }

    private static double median(List<Round> rounds, Function<Round, Double> figure) {
        return Speeds.median(rounds.stream().map(figure).toList());
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%,.0f ops/s, p50 %.3f ms, p99 %.2f ms; processor time per operation: servers %.1f µs, client %.1f µs",
                opsPerSecond,
                p50Millis,
                p99Millis,
                nodesMicros,
                clientMicros);
    }
}
