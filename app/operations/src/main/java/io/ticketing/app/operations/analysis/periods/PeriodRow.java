package io.ticketing.app.operations.analysis.periods;

import io.ticketing.app.operations.analysis.ledger.Balance;
import io.ticketing.app.operations.analysis.ledger.Tally;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One pattern or host in a {@link PeriodReport}. Instances are immutable, and are equal only to themselves. */
public final class PeriodRow {
    /** The name of the row that sums up those which had no room. No host has it. */
    public static final String OTHERS = "*…";

    private final String name;
    private final boolean isPartial;
    private final Tally recent;
    private final Optional<Tally> before;
    private final Balance balance;
    private final Map<Integer, Sums> bySteps;

    /**
     * Adds up a row.
     *
     * @param bySteps the sums by the steps of both periods, counted from 0
     * @param observedNanos how much of each step was observed
     */
    PeriodRow(String name, Map<Integer, Sums> bySteps, List<Long> observedNanos, Set<Integer> stepsWithRest) {
        this.name = name;
        this.bySteps = bySteps;
        int steps = observedNanos.size() / 2;
        Sums first = new Sums();
        Sums second = new Sums();
        bySteps.forEach((step, sums) -> (step < steps ? first : second).add(sums));
        long beforeNanos = PeriodReport.sum(observedNanos.subList(0, steps));
        long recentNanos = PeriodReport.sum(observedNanos.subList(steps, 2 * steps));
        isPartial = !name.equals(OTHERS)
                && (first.isPartial || second.isPartial || !bySteps.keySet().containsAll(stepsWithRest));
        recent = second.asTally(recentNanos, 1);
        before = Optional.of(first.asTally(beforeNanos, 1)).filter(_ -> beforeNanos > 0);
        Optional<Tally> scaled = Optional.of(first)
                .filter(_ -> areComparable(Math.min(beforeNanos, recentNanos), Math.max(beforeNanos, recentNanos)))
                .map(sums -> sums.asTally(beforeNanos, recentNanos / (double) beforeNanos));
        balance = new Balance(recent, scaled, scaled);
    }

    /** A night says little about a whole day, and a weekend little about a week. */
    private static boolean areComparable(long shorterNanos, long longerNanos) {
        return shorterNanos > 0
                && (2 * shorterNanos >= longerNanos
                        || shorterNanos >= Period.WEEK.length().toNanos());
    }

    /** Returns the pattern, the host with the name of its token, or {@link #OTHERS}. The unknown host has an empty name. */
    public String name() {
        return name;
    }

    public boolean isOthers() {
        return name.equals(OTHERS);
    }

    /** Returns whether the sums may be too low, because the row may have had no room in some steps. */
    public boolean isPartial() {
        return isPartial;
    }

    public Tally recent() {
        return recent;
    }

    /** Returns the sums of the period before, or empty if none of it was observed. */
    public Optional<Tally> before() {
        return before;
    }

    /** Returns the recent sums beside those before, scaled to the same observed time. Those are missing if the times are too unlike. */
    public Balance balance() {
        return balance;
    }

    /** Returns the sums of one step. The steps count from 0, and begin with the period before. */
    public Tally inStep(int step) {
        return bySteps.getOrDefault(step, new Sums()).asTally(0, 1);
    }
}
