package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternActivity;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.state.ServerFacts;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds key patterns, such as {@code user:*}, whose number of held keys keeps growing. The number must rise in each of
 * five consecutive steps. A step is ten seconds, or one minute for a slow leak. A job that takes many keys at once
 * causes a rise in only one or two steps.
 */
final class LeakCheck implements Check {
    /** The sentence that says that the keys are meant to stay. A finding that has it is not titled as a leak. */
    static final String MARKERS = "leak.markers";

    private static final int STEPS = 5;
    private static final List<Integer> SLOTS_PER_STEP = List.of(2, 12);
    private static final int MIN_KEYS = 15;

    /**
     * Keys with shorter leases are not reported as a leak. The number of such keys levels off soon after the growth is
     * noticed, as it does for keys that are left to expire on purpose.
     */
    private static final long MIN_LEASE_NANOS = 100 * SECOND;

    private record Growth(double keys, long nanos, long sinceNanos) {
        double perSecond() {
            return keys * SECOND / nanos;
        }
    }

    @Override
    public FindingKind kind() {
        return FindingKind.LEAK;
    }

    @Override
    public long lingerNanos() {
        return 10 * SECOND;
    }

    @Override
    public void examine(CheckRound now) {
        for (PatternActivity activity : now.observations().patterns().all()) {
            if (activity.held() >= MIN_KEYS || now.observations().tracker().keysLeftOut() > 0) {
                examine(activity, now);
            }
        }
    }

    private void examine(PatternActivity activity, CheckRound now) {
        Series held = activity.held(now.nanos());
        boolean stands = now.isActive(kind(), activity.pattern());
        SLOTS_PER_STEP.stream()
                .flatMap(slots -> growth(held, slots, stands, now).stream())
                .findFirst()
                .ifPresent(growth -> {
                    PatternSummary summary = activity.summary(TimeWindow.FIVE_MINUTES, now.nanos());
                    // Rising load also increases the number of held keys, but at most to the grant rate times the hold
                    // time.
                    double explained = summary.grantsPerSecond() * summary.holdP99() / SECOND;
                    if (summary.longestLease() >= Math.max(MIN_LEASE_NANOS, 2 * growth.nanos())
                            && growth.keys() >= MIN_KEYS + 2 * explained) {
                        report(activity, summary, growth, now);
                    }
                });
    }

    /**
     * Returns the growth in the number of held keys if it looks like a leak, which means that the number rose in each
     * of the last five intervals (steps). A step that contains an outage need not rise. A leak that is already reported
     * continues as long as there is any rise over its last two steps.
     */
    private static Optional<Growth> growth(Series held, int slotsOfAStep, boolean stands, CheckRound now) {
        List<Double> values = held.values();
        // Skip the newest value, whose time interval is not over yet.
        int last = values.size() - 2;
        int first = last - STEPS * slotsOfAStep;
        double total = values.get(last) - values.get(first);
        if (Double.isNaN(total) || total < MIN_KEYS) {
            return Optional.empty();
        }
        boolean isSteady = IntStream.range(0, STEPS)
                .map(step -> first + step * slotsOfAStep)
                .allMatch(slot -> {
                    double rise = values.get(slot + slotsOfAStep) - values.get(slot);
                    return rise >= (slot == first ? 1 : Math.max(1, total / STEPS / 5))
                            || (slot != first
                                    && now.observations()
                                            .tracker()
                                            .coverage()
                                            .hasOutage(held.nanosAt(slot + 1), held.nanosAt(slot + slotsOfAStep + 1)));
                });
        boolean goesOn = stands
                && slotsOfAStep == SLOTS_PER_STEP.getFirst()
                && values.get(last) > values.get(last - 2 * slotsOfAStep);
        if (!isSteady && !goesOn) {
            return Optional.empty();
        }
        int begin = first;
        while (begin > 0 && values.get(begin - 1) < values.get(begin)) {
            begin--;
        }
        while (begin < last && values.get(begin + 1) <= values.get(begin)) {
            begin++;
        }
        // The first of the examined intervals may have begun before the leak did, so compute the rate from the others.
        int measured = first + slotsOfAStep;
        double keys = (values.get(last) - values.get(measured)) * STEPS / (STEPS - 1);
        long sinceNanos = Math.max(
                held.nanosAt(begin + 1), now.observations().tracker().coverage().fromNanos(now.nanos()));
        return Optional.of(new Growth(keys, (last - first) * held.slotNanos(), sinceNanos));
    }

    private void report(PatternActivity activity, PatternSummary summary, Growth growth, CheckRound now) {
        double perSecond = growth.perSecond();
        Series series = activity.held(now.nanos());
        long held = Math.round(series.values().getLast());
        boolean isSlow = perSecond < 1;
        Optional<Long> toLimitNanos = nanosToLimit(
                perSecond, held, summary.longestLease(), now.state().facts());
        boolean isMarker = activity.declared()
                .use()
                .or(() -> activity.usage().withLease(summary.longestLease()).use())
                .equals(Optional.of(KeyUse.MARKER));
        if (isMarker && toLimitNanos.isEmpty()) {
            return;
        }
        boolean isUrgent = !isMarker || toLimitNanos.orElseThrow() <= TimeWindow.HOUR.nanos();
        Symptom symptom = new Symptom(
                        kind(), activity.pattern(), isUrgent ? Severity.WARNING : Severity.NOTICE, growth.sinceNanos())
                .withSubject(activity.pattern())
                .allKeysOf(activity.pattern())
                .clients(activity.clientsKeepingKeys())
                .addSentence(
                        isSlow ? "leak.minute" : "leak.second",
                        activity.pattern(),
                        Math.max(1, Math.round(isSlow ? 60 * perSecond : perSecond)),
                        held)
                .addSentence(
                        isMarker ? MARKERS : summary.releases() == 0 ? "leak.none" : "leak.some",
                        summary.releases(),
                        summary.grants(),
                        FindingMessage.time(activity.beginNanos(TimeWindow.FIVE_MINUTES, now.nanos())))
                .count("held", held)
                .rate("growthPerSecond", perSecond)
                .count("grants", summary.grants())
                .count("releases", summary.releases())
                .seconds("leaseSeconds", summary.longestLease())
                .withAdvice(new NextStep.ShowKeys(), isMarker ? "leak.advice.marker" : "leak.advice")
                .withIntensity((double) held)
                .chart(() -> new EvidenceChart(EvidenceChart.Metric.HELD_KEYS, series));
        long level = new BigDecimal(Math.max(levelOf(perSecond, summary.longestLease()), held))
                .round(new MathContext(2))
                .longValue();
        toLimitNanos.ifPresentOrElse(
                nanos -> symptom.addSentence(
                                "leak.limit",
                                now.state().facts().welcome().getLimits().getKeys(),
                                FindingMessage.span(nanos))
                        .seconds("secondsToLimit", nanos),
                () -> symptom.addSentence("leak.level", FindingMessage.span(summary.longestLease()), level)
                        .count("levelsOffAt", level));
        now.report(symptom);
    }

    /** Returns the number of keys at which as many leases end as begin. */
    private static long levelOf(double perSecond, long leaseNanos) {
        return Math.round(perSecond * leaseNanos / SECOND);
    }

    /** Returns when the server's limit on keys will be reached, or empty if the number levels off before. */
    private static Optional<Long> nanosToLimit(double perSecond, long held, long leaseNanos, ServerFacts facts) {
        long limit = facts.welcome().getLimits().getKeys();
        long room = Math.max(0, limit - facts.figures().getKeys());
        return limit > 0 && levelOf(perSecond, leaseNanos) - held >= room
                ? Optional.of(Math.round(room / perSecond * SECOND))
                : Optional.empty();
    }
}
