package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.EvidenceChart;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.locks.EventListener;
import io.ticketing.app.operations.analysis.locks.Hold;
import io.ticketing.app.operations.analysis.locks.KeysByClient;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternStatistics;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.analysis.usage.PatternUsage;
import io.ticketing.app.operations.analysis.usage.TypicalHold;
import io.ticketing.app.operations.analysis.usage.Usage;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a single server that has restarted and lost locks whose holders may still be working. If the old process was
 * never observed, the restart is inferred from releases with {@link UnknownTokens}.
 */
final class RestartCheck implements Check, EventListener {
    /** A finding lasts this long after its last sign, so that an operator can notice it. */
    private static final long MIN_DURATION_NANOS = 120 * SECOND;

    /** Work that has gone on for this long after a restart no longer keeps its finding active, or starts one. */
    private static final long MAX_DURATION_NANOS = 3_600 * SECOND;

    /** A hold of more than this many long holds is no longer ordinary work. */
    private static final int LONG_HOLDS = 3;

    private final LockTracker tracker;
    private final PatternAccounts patterns;
    private final SequencedMap<Key, Forgotten> atRisk = new LinkedHashMap<>();
    private final UnknownTokens unknownTokens = new UnknownTokens();
    private final Set<Client> holders = new LinkedHashSet<>();
    private final Set<Key> regranted = new LinkedHashSet<>();
    private final List<Key> keys = new ArrayList<>();
    private long restartNanos = Long.MIN_VALUE;
    private boolean hasNewKeys;
    private int forgotten;

    /** The number of lost locks whose holders may still be working but that are not tracked individually. */
    private int untracked;

    private boolean sawFirstEvent;

    private record Forgotten(ObservedHolder holder, Client client) {}

    RestartCheck(LockTracker tracker, PatternAccounts patterns) {
        this.tracker = tracker;
        this.patterns = patterns;
    }

    @Override
    public void restarted(Collection<ReportedKey> lost, boolean keepsLocks, long atNanos) {
        restartNanos = atNanos;
        hasNewKeys = false;
        untracked = keepsLocks ? 0 : tracker.keysLeftOut();
        Stream.of(atRisk.keySet(), holders, regranted, keys).forEach(Collection::clear);
        forgotten = untracked;
        long heardNanos = tracker.coverage().lastContactNanos(atNanos);

        for (ReportedKey state : lost) {
            ObservedHolder holder = state.holder();
            if (holder != null && !state.isExpiredAt(atNanos)) {
                forgotten++;
                // If the hold was of normal length when the server went down, and is far longer than normal by now,
                // assume that the holder has finished.
                boolean isDone = usualHoldOf(state.key(), holder)
                        .filter(usual -> heardNanos - holder.grantedNanos() <= LONG_HOLDS * usual.p90Nanos() + SECOND
                                && usual.isExceeded(LONG_HOLDS, atNanos - holder.grantedNanos()))
                        .isPresent();
                if (!isDone && atRisk.size() >= KeysByClient.MAX_LISTED) {
                    untracked++;
                } else if (!isDone) {
                    atRisk.put(
                            state.key(), new Forgotten(holder, tracker.holds().clientOf(holder)));
                }
            }
        }
        keys.addAll(atRisk.keySet().stream().sorted().toList());
        atRisk.values().forEach(each -> holders.add(each.client()));
    }

    private Optional<TypicalHold> usualHoldOf(Key key, ObservedHolder holder) {
        PatternUsage ofPattern = patterns.of(key).usage();
        Usage usage = ofPattern.withLease(TimeUnit.MILLISECONDS.toNanos(holder.leaseMillis()));
        Expectation declared = patterns.declared().of(key);
        return usage.isSeldomReleased()
                ? Optional.empty()
                : ofPattern
                        .profile(usage, ofPattern.knownTimesOf(key), declared)
                        .typicalHold();
    }

    /**
     * Stops counting as lost the locks that the restarted server turns out to have. A server can be started from a copy
     * of its locks.
     */
    @Override
    public void keysReplaced() {
        if (!hasNewKeys) {
            hasNewKeys = true;
            int before = atRisk.size();
            atRisk.entrySet().removeIf(each -> {
                ObservedHolder now = tracker.keys().holder(each.getKey());
                return now != null
                        && now.fencingToken() == each.getValue().holder().fencingToken()
                        && now.owner() == each.getValue().holder().owner();
            });
            forgotten = before > 0 && atRisk.isEmpty() ? 0 : forgotten - before + atRisk.size();
        }
    }

    @Override
    public void granted(Hold hold) {
        ReportedEvent grant = hold.grant();
        unknownTokens.issued(grant.fencingToken());
        for (Key key : grant.keys()) {
            Forgotten old = atRisk.get(key);
            if (old != null
                    && grant.atNanos() < old.holder().leaseEndsNanos()
                    && !old.client().equals(hold.client())) {
                regranted.add(key);
            }
        }
    }

    @Override
    public void onEvent(ReportedEvent event) {
        long token = event.fencingToken();
        sawFirstEvent |= event.sequence() == 1;
        if (event.kind() == ObservedEvent.Kind.RELEASE_REQUESTED) {
            for (Key each : event.keys()) {
                Forgotten old = atRisk.get(each);
                if (old != null && old.holder().fencingToken() == token) {
                    atRisk.remove(each);
                }
            }
        } else if (event.kind() == ObservedEvent.Kind.NOT_CURRENT) {
            unknownTokens.refused(event);
        }
    }

    @Override
    public void examine(CheckRound now) {
        OptionalLong startNanos = CheckRound.inMemoryServerStartNanos(now.state());
        forgetActors(now.state());
        atRisk.values().removeIf(old -> old.holder().leaseEndsNanos() <= now.nanos());
        if (forgotten > 0
                && now.nanos() - restartNanos < (atRisk.isEmpty() ? MIN_DURATION_NANOS : MAX_DURATION_NANOS)) {
            // The server's statistics, and so its uptime, may still be those of the process before the restart.
            boolean hasNewFigures = now.state().facts().statisticsNanos() >= restartNanos;
            reportSeen(hasNewFigures ? Math.min(startNanos.orElse(restartNanos), restartNanos) : restartNanos, now);
        } else if (startNanos.isPresent()
                && now.nanos() - startNanos.getAsLong() < MAX_DURATION_NANOS + MIN_DURATION_NANOS
                && hasSeenEveryGrantOfOneProcess()) {
            List<ReportedEvent> releases =
                    unknownTokens.ofOlderProcess(now.state().facts().figures().getHighestToken());
            if (releases.stream().anyMatch(release -> now.nanos() - release.atNanos() < MIN_DURATION_NANOS)) {
                reportInferred(releases, startNanos.getAsLong(), now);
            }
        }
    }

    /** The locks of a demonstration protect no work, so their loss is no harm. */
    private void forgetActors(ConsoleState state) {
        for (RequestEntry request : state.requests()) {
            Forgotten old = request.origin().isByActor() ? atRisk.get(request.key()) : null;
            if (old != null
                    && request.isGrantOf(old.holder().fencingToken())
                    && request.hasOwner(old.holder().owner(), old.holder().wire())) {
                atRisk.remove(request.key());
                keys.remove(request.key());
                regranted.remove(request.key());
                forgotten--;
            }
        }
    }

    private boolean hasSeenEveryGrantOfOneProcess() {
        return restartNanos == Long.MIN_VALUE && sawFirstEvent && tracker.missedEvents() == 0;
    }

    private void reportSeen(long atNanos, CheckRound now) {
        boolean isHarmless = keys.isEmpty() && untracked == 0;
        Severity severity = isHarmless ? Severity.NOTICE : regranted.isEmpty() ? Severity.WARNING : Severity.CRITICAL;
        Symptom symptom = new Symptom(FindingKind.RESTART, restartNanos, severity, atNanos)
                .withSubject(keys.isEmpty() ? "" : now.subjectOf(keys))
                .keys(regranted)
                .keys(keys)
                .clients(holders)
                .withLostTime(keys.size() * (now.nanos() - atNanos))
                .addSentence("restart.forgot", FindingMessage.time(atNanos), forgotten)
                .addSentence(
                        isHarmless
                                ? "restart.short"
                                : atRisk.isEmpty() && untracked == 0 ? "restart.over" : "restart.working",
                        forgotten)
                .count("forgottenLocks", forgotten)
                .count("grantedAgain", regranted.size());
        if (!regranted.isEmpty()) {
            symptom.addSentence("restart.regranted", regranted.size(), now.keysOrPatterns(regranted));
        }
        now.report(describe(symptom, now));
    }

    private void reportInferred(List<ReportedEvent> releases, long startNanos, CheckRound now) {
        List<Key> released = releases.stream()
                .flatMap(release -> release.keys().stream())
                .distinct()
                .toList();
        List<Subject.OfAddress> hosts = releases.stream()
                .map(release -> new Subject.OfAddress(ClientId.hostOf(release.address())))
                .distinct()
                .toList();
        boolean isRestart = wereHeldHere(releases, startNanos, now);
        Symptom symptom = new Symptom(
                        FindingKind.RESTART, "", isRestart ? Severity.WARNING : Severity.NOTICE, startNanos)
                .withSubject(now.subjectOf(released))
                .keys(released)
                .addSentence(
                        isRestart ? "restart.inferred" : "restart.unknown",
                        FindingMessage.time(startNanos),
                        released.size(),
                        now.keysOrPatterns(released),
                        hosts)
                .count("unknownTokens", released.size());
        now.report(
                isRestart
                        ? describe(symptom, now)
                        : symptom.withAdvice(new NextStep.ShowEvents(), "restart.advice.unknown", hosts));
    }

    /**
     * Tells an earlier process of this server from another server. Clients take such keys here too, and the releases
     * stop once every lease from before the start has ended. Tokens that count from 1 could as well be made up.
     */
    private boolean wereHeldHere(List<ReportedEvent> releases, long startNanos, CheckRound now) {
        Map<KeyPattern, Long> lastReleaseNanos = releases.stream()
                .filter(release -> UnknownTokens.isFromClock(release.fencingToken()))
                .collect(Collectors.toMap(
                        release -> patterns.patternOf(release.keys().getFirst()), ReportedEvent::atNanos, Math::max));
        List<PatternSummary> usedHere = patterns.all().stream()
                .filter(activity -> lastReleaseNanos.containsKey(activity.pattern()))
                .map(activity -> PatternStatistics.of(activity, TimeWindow.HOUR, now.nanos()))
                .filter(summary -> summary.grants() > 0)
                .toList();
        return !usedHere.isEmpty()
                && usedHere.stream()
                        .allMatch(summary -> Objects.requireNonNull(lastReleaseNanos.get(summary.pattern()))
                                <= startNanos + summary.longestLease());
    }

    private static Symptom describe(Symptom symptom, CheckRound now) {
        return symptom.withAdvice(new NextStep.ShowEvents(), "restart.advice")
                .chart(() -> new EvidenceChart(
                        EvidenceChart.Metric.HELD_KEYS, now.activity().held()));
    }
}
