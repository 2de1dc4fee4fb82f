package io.ticketing.app.drills.reports;

import io.ticketing.app.drills.results.DrillResult;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes the results of drills as JUnit XML for a CI pipeline. Each run is a test case whose duration is the outage, so
 * the pipeline's chart of durations shows the trend of failover times. A violation is a failure, and an incomplete
 * check is an error.
 */
public final class ReportJunit {
    private static final String SUITE = "ticketing.drill";

    private ReportJunit() {}

    /** Returns the XML for all runs in the given order. Write it as UTF-8. */
    public static String of(List<DrillResult> results) {
        List<JunitSuite.Case> cases = IntStream.range(0, results.size())
                .mapToObj(index -> testCase(results.get(index), index + 1))
                .toList();
        return new JunitSuite(
                        SUITE,
                        results.stream().mapToDouble(DrillResult::outageMillis).sum(),
                        cases)
                .xml();
    }

    private static JunitSuite.Case testCase(DrillResult result, int run) {
        DrillReportFormatter formatter = DrillReportFormatter.TERMINAL;
        List<String> faults =
                result.faults().stream().map(each -> each.fault().label()).toList();
        return new JunitSuite.Case(
                String.join(" + ", faults) + ", run " + run,
                result.outageMillis(),
                JunitSuite.Status.of(result.verdict()),
                formatter.verdict(result.verdict()),
                result.violations().stream()
                        .map(violation -> violation.sentence() + "\n" + formatter.evidence(violation) + "\n")
                        .collect(Collectors.joining()),
                formatter.lines(result).stream()
                        .map(line -> line.name() + ": " + line.value() + "\n")
                        .collect(Collectors.joining()));
    }
}
