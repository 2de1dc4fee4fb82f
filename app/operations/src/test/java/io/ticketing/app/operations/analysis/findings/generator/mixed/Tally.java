package io.ticketing.app.operations.analysis.findings.generator.mixed;

import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The figures of many mixed runs. */
record Tally(List<Outcome> outcomes) {
    /** Returns a line for each miss that fails the test and has occurred. */
    List<String> forbiddenMisses() {
        return Stream.of(Miss.values())
                .filter(miss -> miss.isForbidden && !seedsWith(miss).isEmpty())
                .map(this::line)
                .toList();
    }

    String report() {
        StringBuilder text = new StringBuilder();
        outcomes.stream()
                .filter(outcome -> !outcome.misses().isEmpty())
                .forEach(outcome -> text.append(outcome.describe()));
        text.append("\ndisturbance           runs  harmed   green  right cause\n");
        outcomes.stream()
                .collect(Collectors.groupingBy(Outcome::title, TreeMap::new, Collectors.toList()))
                .forEach((title, group) -> text.append(new Tally(group).row(title)));
        text.append(row("all"));
        Stream.of(Miss.values()).forEach(miss -> text.append(line(miss)).append('\n'));
        return text
                + String.format(
                        Locale.ROOT,
                        "The cause was right in %d of %d runs with lasting harm. %d of %d healthy runs got a warning.",
                        count(Outcome::hasRightCause),
                        count(Outcome::hasLastingHarm),
                        seedsWith(Miss.WARNING_IN_HEALTHY_RUN).size(),
                        count(outcome -> outcome.disturbance().isEmpty()));
    }

    private String row(String title) {
        return String.format(
                Locale.ROOT,
                "%-20s %5d %7d %7d %12d%n",
                title,
                outcomes.size(),
                count(Outcome::hasLastingHarm),
                seedsWith(Miss.GREEN_DURING_HARM).size(),
                count(Outcome::hasRightCause));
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

    private long count(Predicate<Outcome> which) {
        return outcomes.stream().filter(which).count();
    }
}
