package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.account.Charges;
import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Measure;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.checks.CheckRound;
import io.ticketing.app.operations.analysis.findings.checks.Persistence;
import io.ticketing.app.operations.analysis.findings.engine.Episode;
import io.ticketing.app.operations.analysis.ledger.Bar;
import io.ticketing.app.operations.analysis.ledger.Bursts;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The memory of one {@link Incident}. Times are from the local monotonic clock. This class is not thread-safe. */
final class OpenIncident {
    private static final long MINUTE = TimeWindow.MINUTE.nanos();

    /** The rule looks back five minutes itself, so harm may pause for this much longer. */
    private static final long QUIET_NANOS = 3 * MINUTE;

    /** Delays that have passed by themselves within this time may do so again, and get as long before they page. */
    private static final long PATIENCE_NANOS = 10 * MINUTE;

    private static final Set<FindingKind> NEVER_PASSING =
            Set.of(FindingKind.DEADLOCK, FindingKind.DEAD_HOLDER, FindingKind.ORPHANED_GRANT);

    /** An analysis without a history needs up to this long to find a harm that goes on. */
    private static final long FOUND_AGAIN_NANOS = 2 * MINUTE;

    /** An entry of the journal has a limited size. */
    private static final int MAX_PATTERNS = 50;

    /** The patterns that belong to the incident. */
    final Set<PatternAccount> members = new LinkedHashSet<>();

    final IncidentRecorder recorder;

    /** When the service was last to blame for the harm of each of its incident's patterns. */
    private final Map<PatternAccount, Long> faultOfServiceNanos = new HashMap<>();

    private final SufferingHosts hosts = new SufferingHosts();
    private final Persistence persistence = new Persistence();
    private final List<Finding> alarms = new ArrayList<>();

    private final Coverage coverage;
    /** The pattern, or an empty string for the service. */
    private String subject;

    private long sinceNanos;
    private Optional<PatternAccount> worst = Optional.empty();
    private Optional<Key> key = Optional.empty();
    private Optional<Suffering> harm = Optional.empty();

    private Optional<Episode> cause = Optional.empty();
    private long lastNanos;
    private long lastOwnNanos;
    private long watchedSinceNanos;
    private long longestPauseNanos;
    private long confirmedNanos;
    private long explainedNanos = Long.MIN_VALUE;
    private long blamedNanos = Long.MIN_VALUE;

    private boolean isPaged;

    private boolean wasOnlyDelay = true;

    private Optional<ToldIncident> told = Optional.empty();

    /** Whether only the journal tells of the incident so far. */
    private boolean isOnlyTold;

    private boolean seemsPresent;

    /** Nothing is known of the time before this, so it does not count as time without harm. */
    private long observedSinceNanos = Long.MIN_VALUE;

    OpenIncident(Coverage coverage, String subject, long sinceNanos, long earlierNanos) {
        this.recorder = new IncidentRecorder(this, coverage, earlierNanos);
        this.coverage = coverage;
        this.subject = subject;
        this.sinceNanos = sinceNanos;
        this.lastNanos = sinceNanos;
        this.lastOwnNanos = sinceNanos;
        this.watchedSinceNanos = sinceNanos;
    }

    /**
     * Adds a pattern.
     *
     * @param isPatient true if the harm may be one of the pattern's passing delays, and so does not page at first
     */
    void join(PatternAccount pattern, boolean isPatient, long nowNanos) {
        if (members.add(pattern)) {
            recorder.cost.join(pattern, nowNanos);
        }
        isPaged |= !isPatient || isOfService();
    }

    /** Lets a pattern leave the service's incident. */
    void leave(PatternAccount pattern, long nowNanos) {
        if (members.remove(pattern)) {
            recorder.cost.leave(
                    pattern, Math.min(nowNanos, faultOfServiceNanos.getOrDefault(pattern, nowNanos)), nowNanos);
        }
    }

    /** Goes on with an incident of the journal, whether or not this analysis has found the same. */
    void resume(ToldIncident earlier, long nowNanos) {
        IncidentRecord record = earlier.record();
        told = Optional.of(earlier);
        subject = earlier.isOnlyBuiltIn() ? subject : record.subject();
        sinceNanos = record.sinceNanos();
        isPaged = true;
        wasOnlyDelay &= earlier.entry().getIncident().getOnlyDelay();
        notePause(Math.min(earlier.entry().getIncident().getLongestPauseNanos(), Bursts.LONGEST_PAUSE_NANOS));
        recorder.resume(record, nowNanos);
        key = key.or(record::key);
        if (!earlier.isOnlyBuiltIn() || harm.isEmpty()) {
            // The team that was paged stays until its hosts are seen to have recovered.
            record.suffered().reversed().forEach(host -> hosts.add(host, record.lastNanos()));
        }
        if (harm.isEmpty() && alarms.isEmpty()) {
            isOnlyTold = true;
            seemsPresent = earlier.seemsPresent();
            lastNanos = Math.min(record.lastNanos(), nowNanos);
            lastOwnNanos = lastNanos;
            confirmedNanos = Math.min(record.knownNanos(), nowNanos - 1);
            observedSinceNanos = coverage.fromNanos(nowNanos);
            noteBlindUntil(nowNanos);
        }
        harm = harm.or(earlier::harm);
    }

    Optional<ToldIncident> told() {
        return told;
    }

    boolean isOnlyTold() {
        return isOnlyTold;
    }

    /** Takes the harm of one of its patterns. Of several at one instant, the first that is present counts. */
    void suffer(PatternAccount pattern, Suffering found, Charges charges, List<String> sufferers, long nowNanos) {
        if (found.measure() instanceof Measure.Failures failed) {
            notePause(failed.pauseNanos());
        }
        wasOnlyDelay &= found.measure().isOnlyDelay();
        isPaged |= !wasOnlyDelay || found.lastNanos() - sinceNanos > PATIENCE_NANOS;
        boolean isTaken = confirmedNanos == nowNanos
                && harm.filter(other -> other.isPresentAt(nowNanos) || other.lastNanos() >= found.lastNanos())
                        .isPresent();
        if (!isTaken) {
            // The holder is read from the last minute, in which a cause that has ended still outweighs any other.
            harm = Optional.of(found.lastNanos() < blamedNanos + Suffering.PRESENT_NANOS ? found.behind("") : found);
            worst = Optional.of(pattern);
            key = found.key()
                    .or(() -> charges.keys().stream()
                            .filter(pattern.pattern()::matches)
                            .findFirst())
                    .or(() -> Optional.of(pattern.example()));
        }
        sufferers.reversed().forEach(host -> hosts.add(host, found.lastNanos()));
        lastOwnNanos = Math.max(lastOwnNanos, faultOfServiceNanos.getOrDefault(pattern, found.lastNanos()));
        confirm(found.lastNanos(), nowNanos);
    }

    /** Notes whether the harm that the rule has found at its last judgement goes on. */
    void watchHarm(Account account, long judgedNanos, long nowNanos) {
        harm.ifPresent(found -> worst.ifPresent(pattern -> persistence.note(
                found.lastNanos() >= Bar.sliceOf(judgedNanos) && found.hurtsAt(account, pattern, nowNanos), nowNanos)));
    }

    /** Returns whether the service's incident still accounts for the harm of one of its patterns. */
    boolean covers(PatternAccount pattern, Suffering found, boolean isFaultOfService) {
        faultOfServiceNanos.keySet().retainAll(members);
        if (isFaultOfService) {
            faultOfServiceNanos.put(pattern, found.lastNanos());
        }
        return faultOfServiceNanos.getOrDefault(pattern, Long.MIN_VALUE) >= found.lastNanos() - MINUTE;
    }

    /** Takes a finding that is an incident by itself. */
    void alarm(Episode episode, long nowNanos) {
        Finding finding = episode.finding();
        alarms.add(finding);
        recorder.causes.add(episode);
        wasOnlyDelay = false;
        isPaged = true;
        key = key.or(() -> finding.keys().stream().findFirst());
        lastOwnNanos = nowNanos;
        confirm(nowNanos, nowNanos);
    }

    /** Forgets the findings of the last slice. */
    void clearAlarms() {
        alarms.clear();
    }

    private void confirm(long seenNanos, long nowNanos) {
        if (seenNanos > lastNanos) {
            notePause(lastNanos > watchedSinceNanos ? seenNanos - lastNanos : 0);
            lastNanos = seenNanos;
        }
        confirmedNanos = nowNanos;
        isOnlyTold = false;
    }

    /** Notes that the harm has come back after this time. */
    void notePause(long nanos) {
        longestPauseNanos = Math.max(longestPauseNanos, nanos);
    }

    /** Notes that the rule was not applied for a while. The harm may have gone on, so that time is no pause. */
    void noteBlindUntil(long nowNanos) {
        watchedSinceNanos = nowNanos;
    }

    /** Returns for how long the harm must stay away. If it has come back after a pause, it may well do so again. */
    private long awayNanos() {
        return Math.clamp(longestPauseNanos * 3 / 2, Bar.WINDOW_NANOS, Bursts.LONGEST_PAUSE_NANOS);
    }

    void explainBy(Optional<Episode> episode, long nowNanos) {
        cause = episode;
        Optional<Finding> finding = episode.map(Episode::finding);
        if (finding.filter(found -> NEVER_PASSING.contains(found.kind())).isPresent()) {
            wasOnlyDelay = false;
            isPaged = true;
        }
        if (finding.filter(found -> found.kind() != FindingKind.DEGRADED).isPresent()) {
            explainedNanos = Bar.sliceOf(nowNanos);
        }
        if (finding.filter(found -> !Explanation.onlyDescribesHarm(found)).isPresent()) {
            blamedNanos = nowNanos;
        }
    }

    /**
     * Reports harm that no finding explains as a finding itself, so that whoever is paged never sees a calm diagnosis. The
     * slice in which a cause has ended is still explained.
     */
    void reportIfUnexplained(long judgedNanos, CheckRound now) {
        harm.filter(found -> isPaged && judgedNanos - found.lastNanos() < 2 * Bar.SLICE_NANOS)
                .filter(found -> Bar.sliceOf(found.lastNanos()) > explainedNanos + Bar.SLICE_NANOS)
                .ifPresent(found -> worst.ifPresent(pattern -> found.report(pattern, persistence.goesOn(), now)));
    }

    boolean isOver(long nowNanos) {
        return observedNanos(confirmedNanos, nowNanos) >= QUIET_NANOS
                && observedNanos(lastNanos, nowNanos) >= awayNanos();
    }

    private long observedNanos(long fromNanos, long nowNanos) {
        return coverage.observedNanos(Math.max(fromNanos, observedSinceNanos), nowNanos);
    }

    boolean isPresentAt(long nowNanos) {
        long awayNanos = observedNanos(lastNanos, nowNanos);
        return isOnlyTold
                ? seemsPresent && awayNanos < Math.max(FOUND_AGAIN_NANOS, longestPresenceNanos())
                : awayNanos < longestPresenceNanos();
    }

    /** Returns whether nobody has failed, and the holders themselves have soon ended the delay, as a nightly job does. */
    boolean wasPassingDelayOf(PatternAccount pattern) {
        return wasOnlyDelay
                && !isOnlyTold
                && lastNanos - sinceNanos <= PATIENCE_NANOS
                && pattern.chargesSince(sinceNanos).shareOf(hold -> !hold.isReleased()) < 1 - Charges.MOST;
    }

    boolean isOfService() {
        return subject.isEmpty();
    }

    /** Returns whether the harm has had such long pauses that the last five minutes may not show it. */
    boolean isInBursts() {
        return awayNanos() > Bar.WINDOW_NANOS;
    }

    long lastNanos() {
        return lastNanos;
    }

    /** Returns when the incident's own harm was last seen. The service's page also covers other harm for a minute. */
    long lastOwnNanos() {
        return lastOwnNanos;
    }

    boolean isPaged() {
        return isPaged;
    }

    long sinceNanos() {
        return sinceNanos;
    }

    Optional<Suffering> harm() {
        return harm;
    }

    /** Returns for how long harm counts as present, which is longer once it has come back after a pause. */
    long longestPresenceNanos() {
        return Math.clamp(2 * longestPauseNanos, Suffering.PRESENT_NANOS, Bar.WINDOW_NANOS);
    }

    String subject() {
        return subject;
    }

    Optional<Key> key() {
        return key;
    }

    List<String> hosts() {
        return hosts.present();
    }

    boolean isCritical() {
        return alarms.stream().anyMatch(finding -> finding.severity() == Severity.CRITICAL);
    }

    boolean doesHarmGoOn(boolean isPresent) {
        return isOnlyTold ? isPresent : persistence.goesOn();
    }

    /** Returns when the page ends at the latest. The rule sees harm for as long as that is in its window. */
    long closesNanos(long endNanos, long judgedNanos) {
        long harmNanos = Math.max(lastNanos, endNanos + Bar.SLICE_NANOS);
        long seenNanos = confirmedNanos >= judgedNanos ? harmNanos + Bar.WINDOW_NANOS : confirmedNanos;
        return Math.max(judgedNanos, Math.max(seenNanos + QUIET_NANOS, harmNanos + awayNanos())) + Bar.SLICE_NANOS;
    }

    /**
     * Takes the findings that explain the incident now, and at first also those that led up to it.
     *
     * @param longHolds the notices of long holds. Of several hangs in one pattern, only the worst may be a warning
     * @param ended the newest first
     */
    void noteCauses(List<Episode> warnings, List<Episode> longHolds, Supplier<List<Episode>> ended) {
        Causes causes = recorder.causes;
        causes.dropReplaced();
        cause = cause.filter(
                episode -> !episode.isReplaced() && episode.finding().isActive());
        // Sums show harm for a while after its end, which does not reopen a record.
        long afterNanos =
                recorder.record().map(IncidentRecord::lastNanos).orElse(sinceNanos) + IncidentRecorder.TAIL_NANOS;
        Predicate<Episode> isInTime = episode -> !episode.finding().kind().isEstimated()
                || goesOn()
                || causes.isEmpty()
                || (episode.hurtNanos() > afterNanos && episode.finding().sinceNanos() > sinceNanos);
        warnings.stream()
                .filter(isInTime)
                .filter(episode -> episode.finding().goesOn() && Explanation.addsTo(episode.finding(), this))
                .forEachOrdered(causes::add);
        longHolds.stream().filter(episode -> isFurtherHang(episode.finding())).forEachOrdered(causes::add);
        // While the harm fades, a weaker finding describes what is left of it.
        cause.filter(isInTime)
                .filter(episode -> Explanation.weaknessOf(episode.finding()) < 0
                        || causes.isEmpty()
                        || (Explanation.onlyDescribesHarm(episode.finding())
                                && persistence.goesOn()
                                && causes.seen().noneMatch(Finding::isActive)))
                .filter(episode -> Explanation.mayCause(episode.finding(), this))
                .ifPresent(causes::add);
        if (recorder.record().isEmpty()) {
            for (Episode episode : ended.get()) {
                long firstNanos = causes.seen().mapToLong(Finding::sinceNanos).reduce(sinceNanos, Math::min);
                if (episode.finding().lastNanos(0)
                                >= Math.max(firstNanos - IncidentRecord.SLACK_NANOS, recorder.earliestNanos)
                        && Explanation.addsTo(episode.finding(), this)) {
                    causes.add(episode);
                }
            }
        }
    }

    private boolean goesOn() {
        return recorder.record().stream().allMatch(IncidentRecord::goesOn);
    }

    /** An older hold may be a leader's, and a warning that has faded to a notice is a cause already. */
    private boolean isFurtherHang(Finding hold) {
        return goesOn()
                && hold.waiting() > 0
                && hold.cost().failed() > 0
                && hold.sinceNanos() >= sinceNanos - IncidentRecord.SLACK_NANOS
                && Explanation.addsTo(hold, this)
                && recorder.causes
                        .seen()
                        .noneMatch(other -> other.kind().blamesItsClients()
                                && other.concerns(hold.keys().getFirst())
                                && other.lastNanos(Long.MAX_VALUE) > hold.sinceNanos());
    }

    Incident with(IncidentRecord record, long nowNanos) {
        boolean isPresent = isPresentAt(nowNanos);
        Stream<String> unseen = told.filter(_ -> isOnlyTold).stream()
                .flatMap(earlier -> earlier.entry().getIncident().getPatternsList().stream());
        List<String> patterns = Stream.concat(
                        members.stream().map(member -> member.pattern().text()), unseen)
                .distinct()
                .limit(MAX_PATTERNS)
                .toList();
        // The rule still looks at the harm of an earlier cause when the record has the next one.
        Optional<Finding> leading = recorder.causes
                .seen()
                .filter(own -> own.goesOn() && own.kind().explainsHarm() && Explanation.weaknessOf(own) < 0)
                .filter(own -> record.cause()
                        .filter(cause -> cause.number() == own.number())
                        .isPresent())
                .findFirst();
        return new Incident(
                record,
                harm,
                hosts.present(),
                leading.or(() -> cause.map(Episode::finding).filter(_ -> isPresent)),
                List.copyOf(alarms),
                isPresent,
                new Incident.Resumption(patterns, longestPauseNanos, wasOnlyDelay, told.map(ToldIncident::entry)));
    }
}
