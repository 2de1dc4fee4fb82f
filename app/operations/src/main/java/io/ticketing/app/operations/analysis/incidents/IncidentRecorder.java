package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.ledger.Bar;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.observer.proto.NamedHost;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the record of one open incident. It dates the incident by its causes where events date those.
 * It decides no page. Times are from the local monotonic clock. This class is not thread-safe.
 */
final class IncidentRecorder {
    private static final int MAX_HOSTS = 20;

    /** The rule dates harm by whole slices, and sees one only when it is complete. */
    static final long TAIL_NANOS = 2 * Bar.SLICE_NANOS;

    /** The cost of an incident is read from ledgers, which keep an hour. */
    private static final long COUNTED_NANOS = TimeUnit.MINUTES.toNanos(55);

    private static final long ROUNDING_NANOS = TimeUnit.SECONDS.toNanos(1);

    final Causes causes = new Causes();
    final IncidentCost cost;

    /** The earliest possible beginning, which lies after the pattern's previous record. A cause may be older. */
    final long earliestNanos;

    private final OpenIncident page;
    private final Coverage coverage;
    private final SequencedSet<String> holders = new LinkedHashSet<>();
    private @Nullable IncidentRecord record;
    private String id = "";

    /** Whether this analysis has observed all that a resumed record has counted, and so keeps its own totals. */
    private boolean hasSeenAll;

    private long harmNanos = Long.MIN_VALUE;

    /** Creates a recorder after an earlier record of the pattern that counts up to this instant, or {@link Long#MIN_VALUE}. */
    IncidentRecorder(OpenIncident page, Coverage coverage, long earlierNanos) {
        // Old sums have whole minutes, so the record begins with a minute in which the earlier one counts nothing.
        long minuteNanos = TimeWindow.MINUTE.nanos();
        this.earliestNanos = Math.ceilDiv(earlierNanos + 2 * IncidentRecord.SLACK_NANOS, minuteNanos) * minuteNanos;
        this.page = page;
        this.cost = new IncidentCost(page.members);
        this.coverage = coverage;
    }

    /** Goes on from what a monitor has written. */
    void resume(IncidentRecord earlier, long nowNanos) {
        // The last moments of a written total may lack failures whose events were still on their way.
        hasSeenAll = record().filter(own -> Math.abs(own.sinceNanos() - earlier.sinceNanos()) <= ROUNDING_NANOS
                        && own.unobservedNanos() <= earlier.unobservedNanos() + ROUNDING_NANOS
                        && own.knownNanos() >= earlier.knownNanos() - TAIL_NANOS)
                .isPresent();
        record = earlier;
        id = earlier.id();
        causes.resume(earlier, coverage.fromNanos(nowNanos));
        holders.addAll(earlier.otherCulprits());
        if (!hasSeenAll) {
            cost.resume(earlier.cost());
        }
    }

    /** Takes the id under which the analysis that this one replaces has listed the incident. */
    void keepId(String known) {
        id = known;
    }

    Optional<IncidentRecord> record() {
        return Optional.ofNullable(record);
    }

    /**
     * Renews the record.
     *
     * @param seenNanos when the checks last saw what the incident is about
     */
    IncidentRecord update(long judgedNanos, long seenNanos, long nowNanos) {
        Optional<IncidentRecord> before = record();
        Optional<IncidentRecord> told = page.told().map(ToldIncident::record);
        // A later cause may do too little harm for the rule. One that was there before the page is not its trouble.
        long hurtNanos = causes.hurtNanos(page.sinceNanos());
        boolean isPresent = page.isPresentAt(judgedNanos) || hurtNanos > seenNanos - Suffering.PRESENT_NANOS;
        List<Finding> all = causes.all(isPresent);
        long sinceNanos = before.filter(known -> told.isPresent() || nowNanos - known.sinceNanos() > Bar.WINDOW_NANOS)
                .map(known -> datedBy(all, known.sinceNanos()))
                .orElseGet(() -> beginningOf(all, nowNanos));

        // A notice outlasts its harm, so only the rule can say whether that goes on.
        boolean hasNotice = causes.seen().anyMatch(cause -> cause.isActive() && cause.severity() == Severity.NOTICE);
        List<Finding> exact = Stream.concat(
                        causes.seen()
                                .filter(cause -> cause.isActive()
                                        && cause.severity() != Severity.NOTICE
                                        && !cause.kind().isEstimated()),
                        all.stream().filter(cause -> !cause.isActive() && !cause.isEndEstimated()))
                .toList();
        long endNanos =
                exact.stream().mapToLong(cause -> cause.lastNanos(seenNanos)).reduce(Long.MIN_VALUE, Math::max);
        // The rule may not see the last harm of a cause whose end no event gives.
        long ownNanos = all.stream()
                .filter(cause -> !cause.isActive() && !cause.kind().isEstimated() && cause.isEndEstimated())
                .mapToLong(cause -> cause.lastNanos(seenNanos))
                .reduce(Math.max(page.lastOwnNanos(), hurtNanos), Math::max);
        harmNanos = Math.max(harmNanos, ownNanos >= Bar.sliceOf(judgedNanos) ? seenNanos : ownNanos);
        boolean isEndExact = ownNanos <= endNanos + TAIL_NANOS && !(hasNotice && isPresent);
        // An estimated end never moves back, which could take failures out of the total.
        long roughNanos =
                Math.max(harmNanos, before.map(IncidentRecord::lastNanos).orElse(sinceNanos));
        long lastNanos = Math.max(sinceNanos, isEndExact ? endNanos : Math.max(endNanos, roughNanos));
        boolean mayGoOn = all.stream().anyMatch(Finding::isActive);
        boolean goesOn = exact.stream().anyMatch(Finding::goesOn) || (isPresent && (!isEndExact || mayGoOn));

        boolean doesHarmGoOn = goesOn && page.doesHarmGoOn(isPresent);
        Optional<FindingMessage> harm = before.flatMap(IncidentRecord::harm)
                .filter(_ -> !doesHarmGoOn)
                .or(() -> page.harm().map(Suffering::sentence))
                .map(sentence -> sentence.inTense(doesHarmGoOn));
        id = id.isEmpty() ? newId(nowNanos) : id;
        Optional<IncidentRecord> counted = told.filter(_ -> !hasSeenAll);
        long fromNanos = counted.map(known -> known.goesOn() ? known.lastNanos() : known.knownNanos())
                .orElse(sinceNanos);

        record = new IncidentRecord(
                id,
                page.subject(),
                page.key(),
                goesOn ? IncidentRecord.State.OPEN : IncidentRecord.State.QUIET,
                sinceNanos,
                lastNanos,
                nowNanos,
                goesOn ? OptionalLong.empty() : OptionalLong.of(page.closesNanos(lastNanos, judgedNanos)),
                page.isCritical() || before.map(IncidentRecord::isCritical).orElse(false),
                before.map(IncidentRecord::team).orElse(""),
                named(Stream.concat(
                        page.hosts().stream(), before.stream().flatMap(known -> known.suffered().stream()))),
                named(culpritsOf(all, goesOn)),
                harm,
                cost.count(fromNanos, lastNanos, seenNanos),
                counted.map(IncidentRecord::unobservedNanos).orElse(0L) + unobserved(fromNanos, lastNanos),
                all);
        return record;
    }

    /** The journal rounds times, so a cause that was found again has a slightly different one. */
    private static long datedBy(List<Finding> all, long nanos) {
        return all.isEmpty() || Math.abs(all.getFirst().sinceNanos() - nanos) > ROUNDING_NANOS
                ? nanos
                : all.getFirst().sinceNanos();
    }

    /** The rule sees harm only to within a slice, and may have missed its mild beginning. */
    private long beginningOf(List<Finding> all, long nowNanos) {
        long ofRule = Math.max(page.sinceNanos(), Math.min(earliestNanos, nowNanos));
        long notBeforeNanos = Math.max(nowNanos - COUNTED_NANOS, earliestNanos);
        return all.stream()
                .filter(cause -> cause.kind().isEstimated()
                        ? cause.sinceNanos() <= ofRule && cause.sinceNanos() >= ofRule - Bar.WINDOW_NANOS
                        : cause.sinceNanos() <= ofRule + Bar.SLICE_NANOS)
                .mapToLong(Finding::sinceNanos)
                .filter(nanos -> nanos >= Math.min(ofRule, notBeforeNanos))
                .min()
                .orElse(ofRule);
    }

    /** Whoever holds the key while the harm fades is no culprit, so only a finding that names nobody leaves room for one. */
    private Stream<String> culpritsOf(List<Finding> all, boolean goesOn) {
        Optional<Finding> leading = IncidentRecord.leading(all, goesOn);
        boolean isUnexplained = leading.stream().allMatch(Explanation::onlyDescribesHarm);
        if (isUnexplained && goesOn) {
            page.harm().map(Suffering::holder).filter(host -> !host.isEmpty()).ifPresent(holders::addFirst);
        }
        while (holders.size() > MAX_HOSTS) {
            holders.removeLast();
        }
        return Stream.concat(
                holders.stream().filter(_ -> isUnexplained),
                Stream.concat(leading.stream(), all.stream()).flatMap(cause -> cause.culprits().stream()));
    }

    private long unobserved(long fromNanos, long toNanos) {
        long beginNanos = Math.max(fromNanos, coverage.fromNanos(toNanos));
        return Math.max(0, toNanos - fromNanos - coverage.observedNanos(beginNanos, coverage.toNanos(toNanos)));
    }

    /** A count would not do, because the ids of two analyses meet when one replaces the other. */
    private String newId(long nowNanos) {
        return "own-" + UUID.nameUUIDFromBytes((nowNanos + " " + page.subject()).getBytes(StandardCharsets.UTF_8));
    }

    /** Keeps the names that a monitor has given. */
    private List<NamedHost> named(Stream<String> hosts) {
        return hosts.distinct()
                .limit(MAX_HOSTS)
                .map(host -> page.told().map(ToldIncident::record).stream()
                        .flatMap(known -> Stream.concat(known.culprits().stream(), known.sufferers().stream()))
                        .filter(named -> named.getHost().equals(host))
                        .findFirst()
                        .orElseGet(() -> NamedHost.newBuilder().setHost(host).build()))
                .toList();
    }
}
