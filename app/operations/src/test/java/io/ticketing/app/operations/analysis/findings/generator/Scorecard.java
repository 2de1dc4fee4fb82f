package io.ticketing.app.operations.analysis.findings.generator;

import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Summarizes, for many simulated runs, whether the diagnosis was correct. */
record Scorecard(List<Verdict> verdicts) {
    /** Runs each simulation with each seed, and judges its diagnosis. */
    static Scorecard of(List<Story> stories, List<Long> seeds, Sampling sampling) {
        return new Scorecard(stories.parallelStream()
                .flatMap(story -> seeds.stream()
                        .map(seed -> PlayedRun.of(story, seed, sampling))
                        .map(played -> Verdict.of(played.run(), played.checkup())))
                .toList());
    }

    /**
     * Returns the share of simulated incidents that were diagnosed correctly, from 0 to 1. It is 1 if no incident was
     * simulated.
     */
    double shareOfIncidentsFound() {
        return verdicts.stream()
                .filter(verdict -> !verdict.story().isHealthy())
                .mapToInt(verdict -> verdict.isRight() ? 1 : 0)
                .average()
                .orElse(1);
    }

    List<String> falseAlarms() {
        return verdicts.stream()
                .filter(verdict -> verdict.story().isHealthy())
                .flatMap(verdict -> verdict.fault().stream())
                .toList();
    }

    /**
     * Returns a report that lists each wrong diagnosis with the problems that it reported, followed by a line for each
     * kind of simulation.
     */
    String report() {
        StringBuilder report = new StringBuilder();
        verdicts.forEach(verdict -> verdict.fault()
                .ifPresent(fault -> report.append("MISS ").append(fault).append('\n')));
        verdicts.stream()
                .collect(Collectors.groupingBy(Verdict::story, LinkedHashMap::new, Collectors.toList()))
                .forEach((story, runs) -> report.append(line(story, runs)));
        return report
                + String.format(
                        Locale.ROOT,
                        "%.1f %% of the incidents were found, and %d healthy runs had a warning.%n"
                                + "Repeat one run with -Dticketing.story=NAME -Dticketing.seed=N.%n",
                        100 * shareOfIncidentsFound(),
                        falseAlarms().size());
    }

    private static String line(Story story, List<Verdict> runs) {
        DoubleSummaryStatistics seconds = runs.stream()
                .flatMapToDouble(run -> run.foundAfterSeconds().stream())
                .summaryStatistics();
        String delay = seconds.getCount() == 0
                ? ""
                : String.format(
                        Locale.ROOT,
                        ", after %.0f s on average and %.0f s at most",
                        seconds.getAverage(),
                        seconds.getMax());
        return String.format(
                Locale.ROOT,
                "%-22s %4d of %d %s%s%n",
                story.name(),
                runs.stream().filter(Verdict::isRight).count(),
                runs.size(),
                story.isHealthy() ? "without a warning" : "found",
                delay);
    }
}
