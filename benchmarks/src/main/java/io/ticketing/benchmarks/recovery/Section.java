package io.ticketing.benchmarks.recovery;

import io.ticketing.benchmarks.Spread;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * The results of one phase for one contender.
 *
 * @param isSafe false if a key had two holders or a fencing token did not rise
 */
record Section(String title, List<String> lines, boolean isSafe) {
    /** Formats the median and the range of one figure of the measurements. */
    static <T> String seconds(List<T> measurements, Function<T, Double> figure) {
        return Spread.of(measurements.stream().map(figure).toList()).format("%.2f") + " s";
    }

    /** Prints a line on standard error, with the time of day by which it can be found in the nodes' logs. */
    static void progress(String line) {
        System.err.printf(
                Locale.ROOT, "%-12s %s%n", LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.MILLIS), line);
    }

    void print(String contender) {
        System.out.println();
        System.out.println(contender + ": " + title);
        lines.forEach(line -> System.out.println("  " + line));
    }
}
