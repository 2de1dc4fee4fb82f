package io.ticketing.benchmarks.comparison;

import io.ticketing.benchmarks.comparison.Side.Round;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** The rounds of all services under one load. The last rounds are the measured ones, and the others are the warm-up. */
final class LoadResults {
    private final LoadShape shape;
    private final int measuredRounds;
    private final Map<String, List<Round>> rounds = new LinkedHashMap<>();

    LoadResults(LoadShape shape, int measuredRounds) {
        this.shape = shape;
        this.measuredRounds = measuredRounds;
    }

    LoadShape shape() {
        return shape;
    }

    List<String> services() {
        return List.copyOf(rounds.keySet());
    }

    void add(String service, Round round) {
        rounds.computeIfAbsent(service, _ -> new ArrayList<>()).add(round);
    }

    boolean isWarm() {
        return services().stream().map(this::speeds).allMatch(Steadiness::isWarm);
    }

    Round medianRound(String service) {
        return measured(service).stream()
                .sorted(Comparator.comparingDouble(Round::opsPerSecond))
                .toList()
                .get(measuredRounds / 2);
    }

    String fastestOf(List<String> services) {
        return Collections.max(services, Comparator.comparingDouble(service -> medianRound(service)
                .opsPerSecond()));
    }

    double firstRoundToSteady(String service) {
        return all(service).getFirst().opsPerSecond() / medianRound(service).opsPerSecond();
    }

    /** Returns the reasons why these two services cannot be compared, or an empty list if both were steady. */
    List<String> drifts(String one, String other) {
        return Steadiness.drifts(speeds(one), speeds(other), all(one).size() - measuredRounds);
    }

    /** Returns the ratio of the two throughputs in each measured round. */
    List<Double> ratios(String one, String other) {
        return IntStream.range(0, measuredRounds)
                .mapToObj(i -> measured(one).get(i).opsPerSecond()
                        / measured(other).get(i).opsPerSecond())
                .toList();
    }

    private Speeds speeds(String service) {
        return new Speeds(
                service, all(service).stream().map(Round::opsPerSecond).toList());
    }

    private List<Round> measured(String service) {
        List<Round> all = all(service);
        return all.subList(all.size() - measuredRounds, all.size());
    }

    private List<Round> all(String service) {
        return Objects.requireNonNull(rounds.get(service), service);
    }
}
