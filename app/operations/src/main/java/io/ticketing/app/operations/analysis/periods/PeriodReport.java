package io.ticketing.app.operations.analysis.periods;

import io.ticketing.app.operations.state.Journal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/**
 * The patterns and hosts of one period, beside those of the period before. The period ends with the running step. Times are
 * milliseconds since 1970, by the server's clock. Instances are immutable.
 *
 * @param untilMillis the end of the last minute that a monitor has added, or 0 if both periods lack sums
 * @param observedNanos how much of each step was observed, beginning with the period before
 * @param patterns the rows, in no particular order
 */
public record PeriodReport(
        Period period,
        long nowMillis,
        long untilMillis,
        List<Long> observedNanos,
        List<PeriodRow> patterns,
        List<PeriodRow> clients) {

    /** Adds up the journal's sums. A month can have 60,000 rows, so do not call this on the JavaFX thread. */
    public static PeriodReport of(Journal journal, Period period, long nowMillis) {
        int count = 2 * period.steps();
        List<Step> steps = IntStream.range(0, count)
                .mapToObj(step ->
                        Step.read(journal, period, period.stepAt(nowMillis) - (count - 1 - step) * period.stepMillis()))
                .toList();
        applyMerges(steps);
        List<Long> observed = steps.stream().map(step -> step.observedNanos).toList();
        return new PeriodReport(
                period,
                nowMillis,
                steps.stream().mapToLong(step -> step.untilMillis).max().orElseThrow(),
                observed,
                rowsOf(steps.stream().map(step -> step.patterns).toList(), observed),
                rowsOf(steps.stream().map(step -> step.hosts).toList(), observed));
    }

    /** A wider pattern also gets what its parts had in the steps before it replaced them. */
    private static void applyMerges(List<Step> steps) {
        for (int index = 0; index < steps.size(); index++) {
            List<Step> earlier = steps.subList(0, index);
            // A pattern can be merged twice in one step, and the entry does not keep that order.
            steps.get(index).merged().entrySet().stream()
                    .sorted(Comparator.comparingInt(
                            pair -> -pair.getValue().replace("*", "").length()))
                    .forEachOrdered(
                            pair -> earlier.forEach(step -> step.patterns.merge(pair.getKey(), pair.getValue())));
        }
    }

    private static List<PeriodRow> rowsOf(List<Rows> tables, List<Long> observedNanos) {
        Map<String, Map<Integer, Sums>> byName = new HashMap<>();
        for (int index = 0; index < tables.size(); index++) {
            int step = index;
            BiConsumer<String, Sums> add = (name, sums) -> byName.computeIfAbsent(name, _ -> new HashMap<>())
                    .computeIfAbsent(step, _ -> new Sums())
                    .add(sums);
            tables.get(step).byName().forEach(add);
            tables.get(step).rest().ifPresent(rest -> add.accept(PeriodRow.OTHERS, rest));
        }
        Set<Integer> stepsWithRest =
                byName.getOrDefault(PeriodRow.OTHERS, Map.of()).keySet();
        return byName.entrySet().stream()
                .map(each -> new PeriodRow(each.getKey(), each.getValue(), observedNanos, stepsWithRest))
                .toList();
    }

    static long sum(List<Long> nanos) {
        return nanos.stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the start of a step. The steps count from 0, and begin with the period before. */
    public long startMillisOf(int step) {
        return period.stepAt(nowMillis) - (observedNanos.size() - 1L - step) * period.stepMillis();
    }

    /** Returns when the period begins, and the one before ends. */
    public long sinceMillis() {
        return startMillisOf(period.steps());
    }

    public long observedBeforeNanos() {
        return sum(observedNanos.subList(0, period.steps()));
    }

    /** Returns how much of the period has been observed. */
    public long observedRecentNanos() {
        return sum(observedNanos) - observedBeforeNanos();
    }

    /** Returns whether the journal has nothing about either period. */
    public boolean isEmpty() {
        return untilMillis == 0;
    }
}
