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
record Rounds(List<Turn> with, List<Turn> without) {
    static Rounds run(int count, Callable<Turn> with, Callable<Turn> without) throws Exception {
        Rounds rounds = new Rounds(new ArrayList<>(), new ArrayList<>());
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
    Estimate ratio(ToDoubleFunction<Turn> figure) {
        return Estimate.of(IntStream.range(0, with.size())
                .mapToDouble(i -> figure.applyAsDouble(with.get(i)) / figure.applyAsDouble(without.get(i)))
                .toArray());
    }

    Turn allWith() {
        return with.stream().reduce(Turn::plus).orElseThrow();
    }

    Turn allWithout() {
        return without.stream().reduce(Turn::plus).orElseThrow();
    }
}
