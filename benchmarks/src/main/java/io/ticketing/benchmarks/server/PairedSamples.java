package io.ticketing.benchmarks.server;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Pairs of samples, one with the measured feature and one without it. The order within a pair alternates, so that a
 * machine whose speed drifts favours neither.
 */
record PairedSamples(List<Sample> with, List<Sample> without) {
    static PairedSamples run(int count, Callable<Sample> with, Callable<Sample> without) throws Exception {
        PairedSamples rounds = new PairedSamples(new ArrayList<>(), new ArrayList<>());
        for (int i = 0; i < count; i++) {
            if (i % 2 == 0) {
                rounds.with.add(with.call());
                rounds.without.add(without.call());
            } else {
                rounds.without.add(without.call());
                rounds.with.add(with.call());
            }
        }
        return rounds;
    }

    /** Estimates the ratio of this metric with the feature to the same metric without it. */
    Estimate ratio(ToDoubleFunction<Sample> metric) {
        return Estimate.of(IntStream.range(0, with.size())
                .mapToDouble(i -> metric.applyAsDouble(with.get(i)) / metric.applyAsDouble(without.get(i)))
                .toArray());
    }

    Sample totalWith() {
        return with.stream().reduce(Sample::plus).orElseThrow();
    }

    Sample totalWithout() {
        return without.stream().reduce(Sample::plus).orElseThrow();
    }
}
