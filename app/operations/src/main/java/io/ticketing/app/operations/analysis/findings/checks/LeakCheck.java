package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.findings.EvidenceChart;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.Variant;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternStatistics;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.analysis.usage.Usage;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.platform.log.Gate;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.state.ServerFacts;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Finds key patterns, such as {@code user:*}, whose number of held keys keeps growing. The number must rise in each of
 * five consecutive steps. A step is ten seconds, or one minute for a slow leak. A job that takes many keys at once
 * causes a rise in only one or two steps.
 *
 * <p>Keys that are held for minutes pile up in the same way until their first holds end. So growth alone is a notice.
 */
final class LeakCheck implements Check, LockListener {

    /** The keys must grow in this many steps in a row, which a batch that takes its keys at once does not cause. */
    private static final int STEPS = 5;

    private static final List<Integer> SLOTS_PER_STEP = List.of(2, 12);

    /** A smaller rise may be chance. */
    private static final int MIN_KEYS = 15;

    /** A step with less than this share of the mean rise is a pause, which a steady leak does not have. */
    private static final double MIN_SHARE_OF_MEAN_RISE = 0.2;

    /** Rates and hold times are estimates, so one figure is clearly above another only by this factor. */
    private static final int CLEARLY = 2;

    /**
     * Keys with shorter leases are not reported as a leak. The number of such keys levels off soon after the growth is
     * noticed, as it does for keys that are left to expire on purpose.
     */
    private static final long MIN_LEASE_NANOS = 100 * SECOND;

    /**
     * Whether keys that were never released are a leak shows only when their leases end. If that takes this long, and this
     * many keys pile up meanwhile, it is worth a warning before.
     */
    private static final long LONG_LEASE_NANOS = 1_800 * SECOND;

    private static final int LARGE_PILE = 10_000;

    private static final int MAX_PATTERNS = 1_000;

    private static final MathContext FORECAST_DIGITS = new MathContext(2);

    private final LockTracker tracker;
    private final PatternAccounts patterns;

    /** When each pattern last had a release that the account leaves out, such as that of a hold across an outage. */
    private final Map<KeyPattern, Long> uncountedReleaseNanos = new BoundedMap<>(MAX_PATTERNS, true);

    LeakCheck(LockTracker tracker, PatternAccounts patterns) {
        this.tracker = tracker;
        this.patterns = patterns;
    }

    private record Growth(double keys, long nanos, long sinceNanos) {
        double perSecond() {
            return keys * SECOND / nanos;
        }
    }

    /** The keys of a pattern that are held now and keep growing. */
    private record Pile(PatternAccount account, PatternSummary summary, Series held, Growth growth, ServerFacts facts) {
        long keys() {
            return Math.round(held.values().getLast());
        }

        /** Returns the number of keys at which as many leases end as begin. */
        long level() {
            return Math.round(growth.perSecond() * summary.longestLease() / SECOND);
        }

        /** Returns when the server's limit on keys will be reached, or empty if the number levels off before. */
        Optional<Long> toLimitNanos() {
            long room = Math.max(0, limit() - facts.figures().getKeys());
            return limit() > 0 && level() - keys() >= room
                    ? Optional.of(Math.round(room / growth.perSecond() * SECOND))
                    : Optional.empty();
        }

        long limit() {
            return facts.welcome().getLimits().getKeys();
        }

        long meanAgeNanos() {
            return buildUpNanos() / 2;
        }

        /** Growth that has used up half of the room is dangerous, whatever its cause. */
        boolean isHalfwayToLimit() {
            return toLimitNanos().filter(nanos -> nanos <= buildUpNanos()).isPresent();
        }

        private long buildUpNanos() {
            return Math.round(keys() / growth.perSecond() * SECOND);
        }
    }

    @Override
    public void holdEnded(EndedSpan hold) {
        LockSpan span = hold.span();
        if (span.outcome() == LockSpan.SpanOutcome.RELEASED && !tracker.showsWork(hold)) {
            span.keys().forEach(key -> uncountedReleaseNanos.put(patterns.groupOf(key), span.toNanos()));
        }
    }

    @Override
    public void examine(CheckRound now) {

        for (PatternAccount account : now.patterns().all()) {
            if (account.held().count() >= MIN_KEYS || now.tracker().keysLeftOut() > 0) {
                examine(account, now).ifPresent(now::report);
            }
        }
    }

    private Optional<Symptom> examine(PatternAccount account, CheckRound now) {
        Series held = account.held().series(now.nanos());

        return SLOTS_PER_STEP.stream()
                .flatMap(slots -> growth(held, slots, now).stream())
                .findFirst()
                .flatMap(growth -> judge(account, held, growth, now));
    }

    private Optional<Symptom> judge(PatternAccount account, Series series, Growth growth, CheckRound now) {
        PatternSummary summary = PatternStatistics.of(account, TimeWindow.FIVE_MINUTES, now.nanos());
        // Rising load also increases the number of held keys, but at most to the grant rate times the hold time.
        double explained = summary.grantsPerSecond() * summary.holdP99() / SECOND;
        Gate gate = new Gate("leak", account.subject());
        if (!gate.passes(
                        summary.longestLease() >= Math.max(MIN_LEASE_NANOS, CLEARLY * growth.nanos()),
                        "the leases soon end the growth")
                || !gate.passes(growth.keys() >= MIN_KEYS + CLEARLY * explained, "the traffic explains the growth")) {
            return Optional.empty();
        }
        Pile pile = new Pile(account, summary, series, growth, now.state().facts());
        Usage usage = account.usage().withLease(summary.longestLease());
        if (account.declared().use().or(usage::use).equals(Optional.of(KeyUse.MARKER))) {
            return pile.toLimitNanos()
                    .map(nanos -> describe(pile, nanos <= TimeWindow.HOUR.nanos())
                            .addSentence(Variant.MARKERS.sentence())
                            .withAdvice("leak.advice.marker"))
                    .map(symptom -> forecast(symptom, "leak.level", pile));
        }
        if (!gate.passes(!summary.profile().isUsual(pile.meanAgeNanos(), false), "holds of that age are usual")) {
            return Optional.empty();
        }
        boolean isLeak = now.isActive(FindingKind.LEAK, account.pattern())
                || account.declared().longestHold().isPresent()
                || pile.isHalfwayToLimit()
                || (usage.releases() == 0 && isTooLargeToWaitFor(pile))
                || (!usage.isSeldomReleased()
                        && !summary.profile().isUsual(pile.meanAgeNanos(), true)
                        && wereReleasedBefore(account.ledger(), growth.sinceNanos(), now));
        Symptom symptom = describe(pile, isLeak).withAdvice(isLeak ? "leak.advice" : "leak.advice.open");
        long countedSinceNanos = now.beginNanos(TimeWindow.FIVE_MINUTES);
        if (uncountedReleaseNanos.getOrDefault(account.pattern(), Long.MIN_VALUE) < countedSinceNanos) {
            String sentence = summary.releases() == 0 ? "leak.none" : "leak.some";
            symptom.addSentence(sentence, summary.releases(), summary.grants(), FindingMessage.time(countedSinceNanos));
        }
        List<ClientSnapshot> hosts = FindingMessage.hosts(account.clientsKeepingKeys());
        if (!hosts.isEmpty()) {
            symptom.addSentence("leak.hosts", hosts, hosts.size());
        }
        return Optional.of(forecast(symptom, isLeak ? "leak.level" : "leak.level.open", pile));
    }

    private static boolean isTooLargeToWaitFor(Pile pile) {
        return pile.summary().longestLease() >= LONG_LEASE_NANOS && pile.level() >= LARGE_PILE;
    }

    /** Returns whether the grants before the growth left clearly fewer keys than as many grants leave now. */
    private static boolean wereReleasedBefore(Ledger ledger, long sinceNanos, CheckRound now) {
        Tally all = ledger.since(now.nanos() - TimeWindow.HOUR.nanos(), now.nanos());
        Tally since = ledger.since(sinceNanos, now.nanos());
        double expected = (double) (all.get(Item.GRANTS) - since.get(Item.GRANTS))
                * kept(since)
                / Math.max(1, since.get(Item.GRANTS));
        return expected >= MIN_KEYS && expected > CLEARLY * (kept(all) - kept(since));
    }

    private static long kept(Tally tally) {
        return tally.get(Item.GRANTS) - tally.withHands().get(Item.RELEASES);
    }

    /**
     * Returns the growth in the number of held keys if it looks like a leak, which means that the number rose in each
     * of the last five intervals (steps). A step that contains an outage need not rise.
     */
    private static Optional<Growth> growth(Series held, int slotsOfAStep, CheckRound now) {
        List<Double> values = held.values();
        // Skip the newest value, whose time interval is not over yet.
        int last = values.size() - 2;
        int first = last - STEPS * slotsOfAStep;
        double total = values.get(last) - values.get(first);
        if (Double.isNaN(total) || total < MIN_KEYS) {
            return Optional.empty();
        }
        Coverage coverage = now.tracker().coverage();
        boolean isSteady = IntStream.range(0, STEPS)
                .map(step -> first + step * slotsOfAStep)
                .allMatch(slot -> {
                    double rise = values.get(slot + slotsOfAStep) - values.get(slot);
                    return rise >= (slot == first ? 1 : Math.max(1, MIN_SHARE_OF_MEAN_RISE * total / STEPS))
                            || (slot != first
                                    && coverage.hasOutage(
                                            held.nanosAt(slot + 1), held.nanosAt(slot + slotsOfAStep + 1)));
                });
        if (!isSteady) {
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
        long sinceNanos = Math.max(held.nanosAt(begin + 1), coverage.fromNanos(now.nanos()));
        return Optional.of(new Growth(keys, (last - first) * held.slotNanos(), sinceNanos));
    }

    private static Symptom describe(Pile pile, boolean isUrgent) {
        PatternAccount account = pile.account();
        PatternSummary summary = pile.summary();
        Growth growth = pile.growth();
        double perSecond = growth.perSecond();
        boolean isSlow = perSecond < 1;

        Severity severity = isUrgent ? Severity.WARNING : Severity.NOTICE;
        return new Symptom(FindingKind.LEAK, account.pattern(), severity, growth.sinceNanos())
                .withSubject(account.pattern())
                .allKeysOf(account.pattern())
                .clients(account.clientsKeepingKeys())
                .addSentence(
                        isSlow ? "leak.minute" : "leak.second",
                        account.pattern(),
                        Math.max(1, Math.round(isSlow ? TimeUnit.MINUTES.toSeconds(1) * perSecond : perSecond)),
                        pile.keys())
                .count("held", pile.keys())
                .rate("growthPerSecond", perSecond)
                .count("grants", summary.grants())
                .count("releases", summary.releases())
                .seconds("leaseSeconds", summary.longestLease())
                .withIntensity((double) pile.keys())
                .chart(() -> new EvidenceChart(EvidenceChart.Metric.HELD_KEYS, pile.held()));
    }

    private static Symptom forecast(Symptom symptom, String levelSentence, Pile pile) {
        long level = new BigDecimal(Math.max(pile.level(), pile.keys()))
                .round(FORECAST_DIGITS)
                .longValue();
        Object lease = FindingMessage.span(pile.summary().longestLease());
        return pile.toLimitNanos()
                .map(nanos -> symptom.addSentence("leak.limit", pile.limit(), FindingMessage.span(nanos))
                        .seconds("secondsToLimit", nanos))
                .orElseGet(
                        () -> symptom.addSentence(levelSentence, lease, level).count("levelsOffAt", level));
    }
}
