package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.Variant;
import io.ticketing.app.operations.analysis.findings.checks.CheckRound;
import io.ticketing.app.operations.analysis.findings.engine.DiagnosisEngine;
import io.ticketing.app.operations.analysis.findings.engine.Episode;
import io.ticketing.app.operations.analysis.findings.engine.EpisodeTracker;
import io.ticketing.app.operations.analysis.ledger.Bar;
import io.ticketing.app.operations.analysis.ledger.Bursts;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.platform.BoundedDeque;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Opens and ends the incidents of one server, and attaches the findings to them. Times are from the local monotonic clock.
 * Use this class only on the thread that feeds the tracker.
 */
public final class IncidentTracker {
    /** A restart of the server, or of a tunnel to it, takes less time. */
    private static final long UNREACHABLE_NANOS = TimeWindow.MINUTE.nanos();

    /** This covers a job that runs once a week. */
    private static final long REMEMBERED_NANOS = TimeUnit.DAYS.toNanos(8);

    private static final int MAX_REMEMBERED = 1_000;
    private static final int MAX_ENDED = 500;

    private final Account account;
    private final DiagnosisEngine engine;
    private final EpisodeTracker episodes;

    private final List<OpenIncident> open = new ArrayList<>();

    /** When the harm of each pattern's last page was last seen. */
    private final Map<KeyPattern, Long> endedNanos = new BoundedMap<>(MAX_REMEMBERED, true);

    private final ToldIncidents journal = new ToldIncidents();
    private final Deque<IncidentRecord> ended = new BoundedDeque<>(MAX_ENDED);
    private List<OpenIncident> listed = List.of();
    private List<IncidentRecord> records = List.of();
    private List<Incident> paged = List.of();

    private long appliedNanos = Long.MIN_VALUE;
    private long watchedNanos;
    private long recordedNanos;
    private long judgedNanos;
    private long criticals;
    private DeclaredKeys declared = DeclaredKeys.NONE;
    private DeclaredKeys declaredBefore = DeclaredKeys.NONE;
    private long declaredNanos = Long.MIN_VALUE;

    public IncidentTracker(Account account, DiagnosisEngine engine) {
        this.account = account;

        this.engine = engine;
        this.episodes = engine.episodes();
        engine.addLast(FindingKind.DEGRADED, this::reportUnexplained);
    }

    /**
     * Applies the rule once in each slice, and at once for a critical finding. Call this after the checks have run.
     *
     * @param ignoresBuiltIn true puts off going on with the incidents that only a built-in monitor has written
     */
    public void advance(ConsoleState state, boolean ignoresBuiltIn, long nowNanos) {
        journal.follow(state, nowNanos);
        List<ToldIncident> told =
                journal.takeDue(account.tracker().keys(), account.patterns().declared(), ignoresBuiltIn, nowNanos);
        told.forEach(incident -> resume(incident, nowNanos));
        boolean isDue = appliedNanos < Bar.sliceOf(nowNanos) || episodes.criticals() > criticals || !told.isEmpty();
        if (isDue) {
            applyRule(nowNanos);
        }
        boolean isChecked = isDue || engine.keysExaminedNanos() != watchedNanos;
        if (isChecked) {
            // The clients may stop asking at any moment, so this does not wait for the next slice.
            watchedNanos = engine.keysExaminedNanos();
            open.stream()
                    .filter(_ -> engine.canJudgeHarm())
                    .forEach(incident -> incident.watchHarm(account, judgedNanos, nowNanos));
        }
        if ((isChecked || engine.examinedNanos() != recordedNanos) && !(open.isEmpty() && listed.isEmpty())) {
            record(nowNanos);
        }
    }

    /** An open page keeps its subject. The built-in monitor pages nobody, and may group the keys by another table of names. */
    private void resume(ToldIncident told, long nowNanos) {
        String written = told.record().subject();
        String subject = told.isOnlyBuiltIn()
                ? account.patterns().named(new KeyPattern(written)).text()
                : written;
        OpenIncident incident = open.stream()
                .filter(own -> own.subject().equals(subject)
                        || (!own.isOfService()
                                && (own.told().isEmpty() || told.isOnlyBuiltIn())
                                && own.members.stream().anyMatch(told::includes)))
                .min(Comparator.comparing(own -> !own.subject().equals(subject)))
                .orElseGet(() -> add(subject, told.record().sinceNanos()));
        // This table may join several incidents of the built-in monitor. The joined one continues only the first of
        // them.
        boolean isFurtherPart = told.isOnlyBuiltIn()
                && incident.told()
                        .filter(first -> !first.isOnlyBuiltIn()
                                || !first.record().subject().equals(written))
                        .isPresent();
        if (!isFurtherPart) {
            incident.resume(told, nowNanos);
        }
    }

    /** A new declaration for its key may have made the harm normal, which shows only in the next slices. */
    private void reportUnexplained(CheckRound now) {
        boolean isSettled = appliedNanos > declaredNanos + 2 * Bar.SLICE_NANOS;
        open.stream()
                .filter(incident -> isSettled
                        || incident.key()
                                .filter(key -> declared.of(key).equals(declaredBefore.of(key)))
                                .isPresent())
                .forEach(incident -> incident.reportIfUnexplained(appliedNanos, now));
    }

    private void applyRule(long nowNanos) {

        appliedNanos = nowNanos;
        criticals = episodes.criticals();
        List<Episode> warnings = episodes.warnings();
        joinRegrouped();
        if (!declared.equals(account.patterns().declared())) {
            declaredBefore = declared;
            declared = account.patterns().declared();
            declaredNanos = open.isEmpty() ? declaredNanos : nowNanos;
        }
        boolean isObserving = engine.canJudgeHarm();
        if (isObserving) {
            if (nowNanos - judgedNanos > TimeWindow.MINUTE.nanos()) {
                open.forEach(incident -> incident.noteBlindUntil(nowNanos));
            }
            judgedNanos = nowNanos;
            findHarm(warnings.stream().map(Episode::finding).toList(), nowNanos);
            open.forEach(incident -> keepOutOfUsual(incident, nowNanos));
        }
        open.forEach(OpenIncident::clearAlarms);
        // The first alarm gives the advice. An outage during a lock-out is the news, although it has cost less so far.
        warnings.stream()
                .filter(episode -> isAlarm(episode.finding(), nowNanos))
                .sorted(Comparator.comparing(episode -> episode.finding().is(Variant.LOCK_OUT)))
                .forEachOrdered(episode -> alarm(episode, nowNanos));
        open.removeIf(incident -> isObserving && ends(incident, nowNanos));
        open.removeIf(incident ->
                incident.isOnlyTold() && journal.hasEnded(incident.told().orElseThrow()));
        open.forEach(
                incident -> incident.explainBy(new Explanation(account, warnings, nowNanos).of(incident), nowNanos));
    }

    /** Renews the records after each run of the checks, so that an incident and its causes tell of one moment. */
    private void record(long nowNanos) {
        recordedNanos = engine.examinedNanos();
        List<Episode> warnings = episodes.warnings();
        Map<OpenIncident, Incident> all = new LinkedHashMap<>();
        for (OpenIncident incident : open) {
            if (incident.isPaged()) {
                incident.noteCauses(warnings, episodes.longHolds(), episodes::endedWarnings);
                incident.recorder.causes.continueTold(engine, nowNanos);
                long ruledNanos = incident.isOfService() ? appliedNanos : judgedNanos;
                long seenNanos = incident.isOfService() ? recordedNanos : engine.keysExaminedNanos();
                IncidentRecord record = incident.recorder.update(ruledNanos, seenNanos, nowNanos);
                all.put(incident, incident.with(record, ruledNanos));
            }
        }

        listed.stream()
                .filter(incident -> !open.contains(incident))
                .flatMap(incident -> incident.recorder.record().stream())
                .forEach(last -> ended.addFirst(last.closed(IncidentRecord.State.ENDED, nowNanos)));

        Set<String> subjects = new HashSet<>();
        listed = all.keySet().stream()
                .sorted(Comparator.comparing(
                        all::get, Comparator.comparing(Incident::record, IncidentRecord.WORST_FIRST)))
                .filter(incident -> subjects.add(incident.subject()))
                .toList();
        paged = listed.stream().map(all::get).toList();
        records = Stream.concat(paged.stream().map(Incident::record), ended.stream())
                .toList();
    }

    /** Lets the open incidents keep the ids that they have in the tracker whose place this one takes. */
    public void keepIdsOf(IncidentTracker replaced) {
        for (OpenIncident incident : listed) {
            replaced.paged.stream()
                    .filter(known -> known.subject().equals(incident.subject()))
                    .forEach(known -> incident.recorder.keepId(known.record().id()));
        }
        record(recordedNanos);
    }

    /** Returns the records of the open incidents, the worst first, and of those that have ended, the newest first. */
    public List<IncidentRecord> records() {
        return records;
    }

    /** Returns the open incidents, the worst first, and one for each subject. Those of patterns stay as they were while no keys arrive. */
    public List<Incident> incidents() {
        return paged;
    }

    /** When the patterns of two incidents turn out to be one, the older incident goes on. */
    private void joinRegrouped() {
        Set<PatternAccount> taken = new HashSet<>();
        for (OpenIncident incident : open) {
            List<PatternAccount> current =
                    incident.members.stream().map(account.patterns()::current).toList();
            incident.members.clear();
            current.stream().filter(taken::add).forEachOrdered(incident.members::add);
        }
        for (OpenIncident incident : open) {
            incident.told()
                    .ifPresent(told -> account.patterns().all().stream()
                            .filter(pattern -> (told.includes(pattern)
                                            && told.mayPageFor(
                                                    pattern, account.patterns().declared()))
                                    || pattern.pattern().text().equals(incident.subject()))
                            .filter(taken::add)
                            .forEachOrdered(incident.members::add));
        }
        open.removeIf(incident -> incident.members.isEmpty() && !incident.isOfService() && !incident.isOnlyTold());
    }

    /** Harm that this analysis has seen from its first moment would become usual before the rule has found it again. */
    private void keepOutOfUsual(OpenIncident incident, long nowNanos) {
        if (incident.isOnlyTold() && incident.isPresentAt(nowNanos)) {
            incident.members.forEach(
                    pattern -> account.markIncident(pattern, Optional.empty(), incident.sinceNanos(), nowNanos));
        }
    }

    private void findHarm(List<Finding> warnings, long nowNanos) {
        Map<PatternAccount, OpenIncident> byPattern = new HashMap<>();
        open.forEach(incident -> incident.members.forEach(pattern -> byPattern.put(pattern, incident)));
        IncidentRule rule = new IncidentRule(account, byPattern, nowNanos);
        boolean isAtLimit = warnings.stream().anyMatch(Explanation::isLimitOfServer);
        boolean isStalled = warnings.stream().anyMatch(finding -> finding.kind() == FindingKind.STALLED);
        Predicate<Key> isHolderDead = key -> warnings.stream()
                .anyMatch(finding -> finding.kind() == FindingKind.DEAD_HOLDER && finding.concerns(key));
        rule.find(isHolderDead).forEach((pattern, harm) -> {
            OpenIncident incident = byPattern.get(pattern);
            if (incident == null && isStalled) {
                // The stall is the service's incident, and pages for all who suffer from it.
                return;
            }
            boolean isFromDisk =
                    warnings.stream().anyMatch(finding -> Explanation.isSlowDiskBehind(finding, pattern, harm));
            if (incident == null && isFromDisk && harm.measure().isOnlyDelay()) {
                // Every request is still served, so the disk's warning can wait for the morning.
                return;
            }
            boolean isFaultOfService = (incident == null || incident.isOfService())
                    && (isFromDisk || rule.isFaultOfService(pattern, harm, isAtLimit));
            if (incident == null) {
                incident =
                        isFaultOfService ? ofService(harm.sinceNanos()) : openFor(pattern, harm.sinceNanos(), nowNanos);
                incident.join(
                        pattern,
                        account.patterns().passedDelayNanos(pattern.pattern()) > nowNanos - REMEMBERED_NANOS,
                        nowNanos);
            }
            if (incident.isOfService() && !incident.covers(pattern, harm, isFaultOfService)) {
                incident.leave(pattern, nowNanos);
                return;
            }
            incident.suffer(pattern, harm, rule.chargesOf(pattern, harm), rule.sufferersOf(pattern, harm), nowNanos);
            notePauseSinceLastPage(pattern, incident);
            if (nowNanos - harm.lastNanos() < incident.longestPresenceNanos()) {
                account.markIncident(pattern, harm.key(), harm.sinceNanos(), nowNanos);
            }
        });
    }

    /** A pattern that pages again soon after its last page will probably do so a third time. */
    private void notePauseSinceLastPage(PatternAccount pattern, OpenIncident incident) {
        long beforeNanos = lastPageBefore(pattern.pattern(), incident.sinceNanos());
        if (incident.isPaged() && beforeNanos >= incident.sinceNanos() - Bursts.LONGEST_PAUSE_NANOS) {
            incident.notePause(incident.sinceNanos() - beforeNanos);
        }
    }

    /** Returns when the harm of a pattern's last page that has ended was last seen, or {@link Long#MIN_VALUE}. */
    private long lastPageBefore(KeyPattern pattern, long nanos) {
        return Math.max(
                endedNanos.getOrDefault(pattern, Long.MIN_VALUE),
                journal.lastPageBefore(pattern, nanos).orElse(Long.MIN_VALUE));
    }

    /** The patterns of one application that begin to suffer together share an incident. */
    private OpenIncident openFor(PatternAccount pattern, long sinceNanos, long nowNanos) {
        return open.stream()
                .filter(other -> !other.isOfService()
                        && Math.abs(other.sinceNanos() - sinceNanos) <= Bar.WINDOW_NANOS
                        && other.members.stream().anyMatch(member -> areOfOneApplication(member, pattern, nowNanos)))
                .findFirst()
                .orElseGet(() -> add(pattern.pattern().text(), sinceNanos));
    }

    /** Without a declared prefix, the traffic must show it: the same hosts suffer, and behind the same holders. */
    private boolean areOfOneApplication(PatternAccount one, PatternAccount other, long nowNanos) {
        Optional<String> prefix = declared.prefixOf(one.example());
        if (!prefix.equals(declared.prefixOf(other.example()))) {
            return false;
        }
        long sinceNanos = nowNanos - Bar.WINDOW_NANOS;
        return prefix.isPresent()
                || (overlap(sufferersOf(one, sinceNanos), sufferersOf(other, sinceNanos))
                        && overlap(holdersOf(one, sinceNanos), holdersOf(other, sinceNanos)));
    }

    private static Stream<String> sufferersOf(PatternAccount pattern, long sinceNanos) {
        return Stream.of(pattern.failed(), pattern.delayed()).flatMap(hosts -> hosts.since(sinceNanos).stream());
    }

    /** A process that crashes again and again is a new client each time, so one that has gone is known by its host. */
    private static Stream<Object> holdersOf(PatternAccount pattern, long sinceNanos) {
        return pattern
                .chargesSince(sinceNanos)
                .where(hold -> hold.chargeNanos() >= Tally.FAILURE_NANOS)
                .holds()
                .stream()
                .map(hold -> hold.wasDisconnected() ? hold.client().host() : hold.client());
    }

    private static <T> boolean overlap(Stream<T> some, Stream<T> others) {
        return some.anyMatch(others.collect(Collectors.toSet())::contains);
    }

    private OpenIncident ofService(long sinceNanos) {
        return open.stream().filter(OpenIncident::isOfService).findFirst().orElseGet(() -> add("", sinceNanos));
    }

    private OpenIncident add(String subject, long sinceNanos) {
        // The journal may have this very incident already, so only its records of some minutes ago count.
        long earlierNanos = ended.stream()
                .filter(record -> record.subject().equals(subject))
                .mapToLong(IncidentRecord::lastNanos)
                .reduce(
                        lastPageBefore(new KeyPattern(subject), Math.max(appliedNanos, sinceNanos) - Bar.WINDOW_NANOS),
                        Math::max);
        OpenIncident incident = new OpenIncident(account.tracker().coverage(), subject, sinceNanos, earlierNanos);
        open.add(incident);
        return incident;
    }

    private static boolean isAlarm(Finding finding, long nowNanos) {
        return finding.severity() == Severity.CRITICAL
                || (finding.kind() == FindingKind.UNREACHABLE && nowNanos - finding.sinceNanos() >= UNREACHABLE_NANOS);
    }

    private void alarm(Episode episode, long nowNanos) {
        Finding finding = episode.finding();
        OpenIncident incident = finding.pattern().isEmpty()
                ? ofService(finding.sinceNanos())
                : ofPattern(account.patterns().of(finding.keys().getFirst()), finding.sinceNanos(), nowNanos);
        incident.alarm(episode, nowNanos);
    }

    /** Two holders are a matter for the pattern's team, so such a pattern leaves the service's incident. */
    private OpenIncident ofPattern(PatternAccount pattern, long sinceNanos, long nowNanos) {
        open.stream().filter(OpenIncident::isOfService).forEach(ofService -> ofService.leave(pattern, nowNanos));
        OpenIncident incident = open.stream()
                .filter(other -> other.members.contains(pattern))
                .findFirst()
                .orElseGet(() -> openFor(pattern, sinceNanos, nowNanos));
        incident.join(pattern, false, nowNanos);
        return incident;
    }

    private boolean ends(OpenIncident incident, long nowNanos) {
        boolean isOver = incident.isOver(nowNanos);
        if (isOver && incident.isPaged()) {
            incident.members.forEach(pattern -> endedNanos.put(pattern.pattern(), incident.lastNanos()));
        }
        if (isOver && incident.members.stream().allMatch(incident::wasPassingDelayOf)) {
            incident.members.forEach(pattern -> account.patterns().notePassedDelay(pattern.pattern(), nowNanos));
        }
        return isOver;
    }
}
