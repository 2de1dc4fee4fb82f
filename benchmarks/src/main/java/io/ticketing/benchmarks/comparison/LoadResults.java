package io.ticketing.benchmarks.comparison;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** The rounds of all services under one load. The last rounds are the measured ones, and the others are the warm-up. */
final class LoadResults {
    private final LoadShape shape;
    private final int measuredRounds;
    private final Map<Contender, List<Round>> rounds = new LinkedHashMap<>();

    LoadResults(LoadShape shape, int measuredRounds) {
        this.shape = shape;
        this.measuredRounds = measuredRounds;
    }

    LoadShape shape() {
        return shape;
    }

    List<String> services() {
        return contenders().stream().map(Contender::service).distinct().toList();
    }

    List<Contender> contenders() {
        return List.copyOf(rounds.keySet());
    }

    void add(Contender contender, Round round) {
        rounds.computeIfAbsent(contender, _ -> new ArrayList<>()).add(round);
    }

    boolean isWarm() {
        return contenders().stream().map(this::speeds).allMatch(Steadiness::isWarm);
    }

    Round medians(Contender contender) {
        return Round.medianOf(measured(contender));
    }

    /** Returns the fastest of these services, with the kind of threads that makes it the fastest. */
    Contender fastestOf(List<String> services) {
        return contenders().stream()
                .filter(contender -> services.contains(contender.service()))
                .max(Comparator.comparingDouble(contender -> medians(contender).opsPerSecond()))
                .orElseThrow();
    }

    Round firstRound(Contender contender) {
        return all(contender).getFirst();
    }

    double firstRoundToSteady(Contender contender) {
        return firstRound(contender).opsPerSecond() / medians(contender).opsPerSecond();
    }

    /** Returns the reasons why these two services cannot be compared, or an empty list if both were steady. */
    List<String> drifts(Contender one, Contender other) {
        return Steadiness.drifts(speeds(one), speeds(other), all(one).size() - measuredRounds);
    }

    /** Returns the ratio of the two contenders' figures in each measured round. */
    List<Double> ratios(Contender one, Contender other, ToDoubleFunction<Round> figure) {
        return IntStream.range(0, measuredRounds)
                .mapToObj(i -> figure.applyAsDouble(measured(one).get(i))
                        / figure.applyAsDouble(measured(other).get(i)))
                .toList();
    }

    private Speeds speeds(Contender contender) {
        return new Speeds(
                contender.toString(),
                all(contender).stream().map(Round::opsPerSecond).toList());
    }

    private List<Round> measured(Contender contender) {
        List<Round> all = all(contender);
        return all.subList(all.size() - measuredRounds, all.size());
    }

    private List<Round> all(Contender contender) {
        return Objects.requireNonNull(rounds.get(contender), contender::toString);
    }
}
