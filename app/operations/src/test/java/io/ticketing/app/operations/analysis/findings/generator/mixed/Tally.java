package io.ticketing.app.operations.analysis.findings.generator.mixed;

import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The figures of many mixed runs. */
record Tally(List<Outcome> outcomes) {
    /** At most one healthy run of so many may get a warning. Fewer runs cannot show that. */
    private static final int HEALTHY_RUNS_PER_WARNING = 20;

    /** At most one cause of so many may be wrong or missing. Fewer cases of harm cannot show that. */
    private static final int CAUSES_PER_WRONG_ONE = 10;

    private record Rate(String what, long missed, long all, int oneIn) {
        boolean isTooHigh() {
            return all >= oneIn && missed * oneIn > all;
        }

        String line() {
            return missed + " of " + all + " " + what + ". "
                    + (all >= oneIn ? "The bound is" : "These are too few for the bound of") + " 1 of " + oneIn + ".";
        }
    }

    /** Returns a line for each forbidden miss that has occurred, and for each rate that is beyond its bound. */
    List<String> failures() {
        return Stream.concat(
                        Stream.of(Miss.values())
                                .filter(miss ->
                                        miss.isForbidden && !seedsWith(miss).isEmpty())
                                .map(this::line),
                        rates().filter(Rate::isTooHigh).map(Rate::line))
                .toList();
    }

    String report() {
        StringBuilder text = new StringBuilder();
        outcomes.stream()
                .filter(outcome -> !outcome.misses().isEmpty())
                .forEach(outcome -> text.append(outcome.describe()));
        text.append("\ndisturbance          cases  harmed   green  right cause\n");
        results(_ -> true).stream()
                .collect(Collectors.groupingBy(Outcome.Result::disturbance, TreeMap::new, Collectors.toList()))
                .forEach((disturbance, group) -> text.append(row(disturbance.name(), group)));
        text.append(row("all", results(_ -> true)));
        for (String label : List.of(Plan.TWO_AT_ONCE, Plan.OUTAGE)) {
            text.append(row("with " + label, results(Plan.labelled(label))));
        }
        Stream.of(Miss.values()).forEach(miss -> text.append(line(miss)).append('\n'));
        return text + rates().map(Rate::line).collect(Collectors.joining("\n"));
    }

    private Stream<Rate> rates() {
        List<Outcome.Result> all = results(_ -> true);
        return Stream.of(
                new Rate(
                        "healthy runs got a warning",
                        seedsWith(Miss.WARNING_IN_HEALTHY_RUN).size(),
                        count(outcomes, outcome -> outcome.plan().isHealthy()),
                        HEALTHY_RUNS_PER_WARNING),
                new Rate(
                        "cases of lasting harm lacked the right cause",
                        count(all, result -> result.hasLastingHarm() && !result.hasRightCause()),
                        count(all, Outcome.Result::hasLastingHarm),
                        CAUSES_PER_WRONG_ONE));
    }

    private List<Outcome.Result> results(Predicate<Plan> which) {
        return outcomes.stream()
                .filter(outcome -> which.test(outcome.plan()))
                .flatMap(outcome -> outcome.results().stream())
                .toList();
    }

    private static String row(String title, List<Outcome.Result> results) {
        return String.format(
                Locale.ROOT,
                "%-20s %5d %7d %7d %12d%n",
                title,
                results.size(),
                count(results, Outcome.Result::hasLastingHarm),
                count(results, Outcome.Result::wasGreen),
                count(results, Outcome.Result::hasRightCause));
    }

    private String line(Miss miss) {
        return miss + ": " + seedsWith(miss).size() + " " + seedsWith(miss);
    }

    private List<Long> seedsWith(Miss miss) {
        return outcomes.stream()
                .filter(outcome -> outcome.misses().containsKey(miss))
                .map(Outcome::seed)
                .toList();
    }

    private static <T> long count(List<T> values, Predicate<T> which) {
        return values.stream().filter(which).count();
    }
}
