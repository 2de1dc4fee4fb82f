package io.ticketing.app.operations.analysis.findings.engine;

import io.ticketing.app.operations.analysis.account.Cut;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.checks.Check;
import io.ticketing.app.operations.analysis.findings.checks.CheckRound;
import io.ticketing.app.operations.analysis.findings.checks.Symptom;
import io.ticketing.app.operations.analysis.ledger.Harm;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.platform.BoundedDeque;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.protocol.Key;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns the results of successive runs of the checks into {@linkplain Episode episodes}, so that one cause is one
 * finding. An episode is kept for an hour after it ends. Use it only on the thread of the diagnosis.
 */
public final class EpisodeTracker implements CheckRound.Listed {
    /** Trouble that returns within this time continues its earlier finding. */
    static final long RECURRENCE_NANOS = TimeWindow.FIVE_MINUTES.nanos();

    private static final int MAX_ACTIVE = 100;

    private static final long KEPT_NANOS = TimeWindow.HOUR.nanos();

    /** Harm that outlasts its cause by this long has become a finding of its own. */
    private static final long AFTERMATH_NANOS = 60 * Check.SECOND;

    /** A new leader starts with empty queues, and the waiters take this long to ask it again. */
    private static final long REQUEUE_NANOS = 2 * Check.SECOND;

    /** An effect may be dated this long before its cause. */
    private static final long TOGETHER_NANOS = 15 * Check.SECOND;

    /** Each outage has its own missing nodes or lost locks, so a later one does not take over its finding. */
    private static final Set<FindingKind> OUTAGES =
            Set.of(FindingKind.NO_LEADER, FindingKind.RESTART, FindingKind.STALLED);

    private final Map<Identity, Episode> active = new LinkedHashMap<>();

    /** The episodes that are not occurring now, newest first. */
    private final SequencedSet<Episode> paused = new LinkedHashSet<>();

    /** The occurrences that a later one has taken over. Their holds are still in the samples of the checks. */
    private final Deque<Episode> repeated = new BoundedDeque<>(MAX_ACTIVE);

    private final HoldEndings endings;
    private Set<Episode> unresolved = Set.of();
    private long lastNumber;
    private long updatedNanos;
    private int leftOut;
    private long criticals;

    private record Identity(FindingKind kind, Object of) {}

    EpisodeTracker(HoldEndings endings) {
        this.endings = endings;
    }

    @Override
    public Optional<Severity> severityOf(FindingKind kind, Object identity) {
        return Optional.ofNullable(active.get(new Identity(kind, identity))).map(Episode::severity);
    }

    @Override
    public Stream<Finding> apartFrom(FindingKind kind) {
        return Stream.concat(active.values().stream(), past())
                .filter(episode -> updatedNanos - episode.seenNanos() <= RECURRENCE_NANOS && episode.isApartFrom(kind))
                .map(Episode::occurrence);
    }

    private Stream<Episode> past() {
        return Stream.concat(paused.stream(), repeated.stream()).filter(episode -> !episode.isReplaced());
    }

    /** Starts, extends and ends the episodes. Those of a kind that was not checked stay unchanged. */
    void update(CheckRound now, Predicate<FindingKind> wasChecked) {
        leftOut = 0;
        updatedNanos = now.nanos();
        Set<Episode> before = listed().collect(Collectors.toSet());
        before.forEach(episode -> episode.setListed(false));
        before.forEach(episode -> episode.compareDeclaration(now));
        Set<Identity> reported = now.symptoms().stream()
                .map(symptom -> new Identity(symptom.kind(), symptom.identity()))
                .collect(Collectors.toSet());
        active.values().stream()
                .filter(episode -> wasChecked.test(episode.kind()))
                .forEach(episode -> episode.checked(now.of(episode.kind()).nanos()));
        active.entrySet()
                .removeIf(each -> (wasChecked.test(each.getKey().kind()) || isKnownToBeOver(each.getKey(), now))
                        && !reported.contains(each.getKey())
                        && ends(each.getValue(), now));
        now.symptoms().stream()
                .sorted(Comparator.comparing(Symptom::severity))
                .forEachOrdered(symptom -> record(symptom, reported, now.of(symptom.kind())));
        active.values().forEach(episode -> episode.compareDeclaration(now));
        active.values().forEach(episode -> episode.watchHolds(endings, updatedNanos));
        active.values().stream()
                .filter(episode -> wasChecked.test(episode.kind()))
                .forEach(episode -> episode.settle(updatedNanos));
        paused.forEach(episode -> episode.settle(updatedNanos));
        paused.forEach(episode -> episode.learnEnding(endings, now));
        paused.removeIf(episode -> updatedNanos - episode.seenNanos() > KEPT_NANOS);
        criticals = now.symptoms().stream()
                .filter(symptom -> symptom.severity() == Severity.CRITICAL)
                .count();
        unresolved = paused.stream()
                .filter(episode -> isUnresolved(episode, before.contains(episode), now))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        listed().forEach(episode -> episode.setListed(true));
    }

    private Stream<Episode> listed() {
        return Stream.concat(active.values().stream(), unresolved.stream());
    }

    /** The console's own count shows that it no longer holds a key, which needs no word from the server. */
    private static boolean isKnownToBeOver(Identity finding, CheckRound now) {
        return finding.kind() == FindingKind.OWN_LOCK
                && now.state().requests().stream()
                        .noneMatch(request -> request.key().equals(finding.of()) && request.isHeldAt(now.nanos()));
    }

    /** A warning that is not occurring stays active while the clients of its keys go on suffering, and no other explains it. */
    private boolean isUnresolved(Episode episode, boolean wasListed, CheckRound now) {
        if (episode.severity() == Severity.NOTICE
                || !episode.kind().explainsHarm()
                || episode.isRedeclared()
                || episode.firstKey().isEmpty()
                || !now.isWithin(RECURRENCE_NANOS, episode.seenNanos())) {
            return false;
        }
        Key key = episode.firstKey().get();
        boolean isExplained = now.symptoms().stream()
                .filter(Symptom::isWarning)
                .anyMatch(other -> other.concerns(key) || (!episode.hasRecurred() && isBeside(other, key, now)));
        // An empty queue proves nothing yet if it has just ended with its leader.
        long termNanos = now.tracker().termSinceNanos();
        boolean isInterrupted = episode.seenNanos() < termNanos && now.isWithin(REQUEUE_NANOS, termNanos);
        boolean isAftermath = now.isWithin(AFTERMATH_NANOS, episode.seenNanos()) && doesHarmGoOn(episode, key, now);
        boolean isExpectedBack = episode.hasRecurred() && now.account().hasIncident(key, now.nanos());
        return !isExplained && (isExpectedBack || (wasListed && (isInterrupted || isAftermath)));
    }

    /** Trouble with another key of the pattern explains why its clients suffer again. */
    private static boolean isBeside(Symptom other, Key key, CheckRound now) {
        return other.kind().explainsHarm()
                && other.keys().stream().limit(1).anyMatch(now.patterns().patternOf(key)::matches);
    }

    private static boolean doesHarmGoOn(Episode episode, Key key, CheckRound now) {
        boolean isStillQueued = now.tracker().queues().at(key).stream()
                .limit(1)
                .anyMatch(first -> first.sinceNanos() < Math.max(episode.seenNanos(), now.nanos() - Check.SECOND));
        Cut own = now.account().cutOf(key);
        Cut harmed = own.harm().isPresent() ? own : own.patternAccount();
        long afterNanos = episode.seenNanos() + Ledger.SLOT_NANOS;
        Predicate<Harm> goesOn = harm -> harm.level() == Harm.Level.REFUSALS
                || harmed.ledger().since(afterNanos, now.nanos()).failures() > 0;
        return (isStillQueued && now.patterns().profileOf(key).is(KeyUse.MUTEX))
                || harmed.harm().filter(Harm::isLarge).filter(goesOn).isPresent();
    }

    private void record(Symptom symptom, Set<Identity> reported, CheckRound now) {
        long nowNanos = now.nanos();
        if (!symptom.ledgers().isEmpty()) {
            past().forEachOrdered(earlier -> earlier.keepApart(symptom, nowNanos));
        }
        Identity identity = new Identity(symptom.kind(), symptom.identity());
        Episode episode = active.get(identity);
        if (episode != null && episode.severity() == symptom.severity()) {
            episode.see(symptom, nowNanos);
            replace(paused, earlier -> supersedes(symptom, earlier) && hasTakenOver(symptom, earlier, now));
            return;
        }
        if (episode == null) {
            if (active.size() >= MAX_ACTIVE && !makesRoomFor(symptom)) {
                leftOut++;
                return;
            }
            episode = new Episode(++lastNumber, Math.min(symptom.sinceNanos(), nowNanos), symptom, nowNanos);
        } else if (symptom.severity().isAtLeast(episode.severity())) {
            episode.see(symptom, nowNanos);
        } else {
            // The more severe period is listed as a finding that has ended.
            pause(episode);
            episode = new Episode(++lastNumber, nowNanos, symptom, nowNanos);
        }
        active.put(identity, episode);
        continueEarlier(episode, symptom);

        replace(
                active.values(),
                earlier -> !reported.contains(new Identity(earlier.kind(), earlier.identity()))
                        && supersedes(symptom, earlier));
        replace(paused, earlier -> supersedes(symptom, earlier));
        paused.stream()
                .filter(earlier -> earlier.kind() != symptom.kind() && earlier.severity() != Severity.NOTICE)
                .forEachOrdered(episode::takeOverFrom);
    }

    private static void replace(Collection<Episode> episodes, Predicate<Episode> isReplaced) {
        episodes.stream().filter(isReplaced).forEach(Episode::replace);
        episodes.removeIf(Episode::isReplaced);
    }

    private void continueEarlier(Episode episode, Symptom symptom) {
        paused.stream()
                .filter(before -> before.isRepeatedBy(symptom) && updatedNanos - before.seenNanos() <= RECURRENCE_NANOS)
                .filter(before -> !before.wasBeside(episode))
                .findFirst()
                .ifPresent(before -> {
                    if (OUTAGES.contains(before.kind()) && episode.beganNanos() > before.seenNanos()) {
                        episode.countAfter(before);
                    } else if (before.kind() != FindingKind.RESTART) {
                        paused.remove(before);
                        repeated.addLast(before);
                        episode.succeed(before);
                    }
                });
    }

    /** Returns whether an earlier finding was only the first sign of this cause, which took longer to recognise. */
    private static boolean supersedes(Symptom cause, Episode earlier) {
        long fromNanos = cause.sinceNanos() - TOGETHER_NANOS;
        if (cause.kind() == FindingKind.STALLED) {
            return (earlier.kind() == FindingKind.UNREACHABLE || earlier.kind() == FindingKind.SLOW_DISK)
                    && earlier.sinceNanos() >= fromNanos;
        }
        if (cause.kind() == FindingKind.RESTART) {
            return earlier.kind() == FindingKind.UNREACHABLE && earlier.seenNanos() >= fromNanos;
        }

        if (cause.identity() instanceof Symptom.AfterForce) {
            // It dates from the force release, but explains neither the hang before that nor any trouble since.
            return false;
        }
        boolean isFirstSign = !earlier.isApartFrom(cause)
                && cause.kind().compareTo(earlier.kind()) <= 0
                && earlier.sinceNanos() >= fromNanos
                && earlier.kind().mayBeFirstSign();
        // A long hold is a notice until more is known about it.
        boolean isSameHold = earlier.kind() == FindingKind.HANGING_HOLDER
                && earlier.severity() == Severity.NOTICE
                && earlier.seenNanos() >= cause.sinceNanos();
        return cause.isWarning() && (isFirstSign || isSameHold) && earlier.isAbout(cause);
    }

    /**
     * Returns whether a cause now explains the very hold that an earlier finding was about. Trouble that has begun and ended
     * beside a lasting cause was no sign of it.
     */
    private static boolean hasTakenOver(Symptom cause, Episode earlier, CheckRound now) {
        return earlier.firstKey()
                .filter(key -> now.causeAt(key).equals(Optional.of(cause)))
                .flatMap(now.account()::chargedHoldOf)
                .filter(hold -> hold.grantedNanos() <= earlier.seenNanos())
                .isPresent();
    }

    /**
     * Returns whether a new finding may be added although the list is full, and evicts a less severe one if necessary.
     * Many minor findings must not hide a more severe one or one of another kind.
     */
    private boolean makesRoomFor(Symptom symptom) {
        if (active.keySet().stream().noneMatch(identity -> identity.kind() == symptom.kind())) {
            return true;
        }
        return active.entrySet().stream()
                .filter(each -> !each.getValue().severity().isAtLeast(symptom.severity()))
                .findFirst()
                .map(lesser -> active.remove(lesser.getKey()))
                .isPresent();
    }

    /** A finding lingers to bridge short pauses, unless another one explains its keys now. */
    private boolean ends(Episode episode, CheckRound now) {
        long lingerNanos = episode.kind().lingerNanos();
        boolean lingers = lingerNanos > 0
                && now.isWithin(lingerNanos, episode.seenNanos())
                && episode.firstKey()
                        .flatMap(key -> now.causeAt(key)
                                .or(() -> now.causeOf(now.account().cutOf(key))))
                        .filter(cause -> cause.severity().isAtLeast(episode.severity()))
                        .isEmpty();
        if (!lingers) {
            pause(episode);
        }
        return !lingers;
    }

    private void pause(Episode episode) {
        episode.pause();
        paused.addFirst(episode);
        if (paused.size() > Diagnosis.MAX_ENDED) {
            paused.remove(paused.reversed().stream()
                    .filter(each -> each.finding().severity() == Severity.NOTICE)
                    .findFirst()
                    .orElseGet(paused::getLast));
        }
    }

    void continueFrom(Finding told, long number, boolean isAfterIt) {
        active.values().stream()
                .filter(episode -> episode.number() == number)
                .forEach(episode -> episode.continueFrom(told, isAfterIt));
    }

    void numberAfter(EpisodeTracker replaced) {
        lastNumber = replaced.lastNumber;
    }

    /** Returns how many findings were critical when the checks last ran. */
    public long criticals() {
        return criticals;
    }

    /** Returns the findings that were more than a notice and are not occurring now, the newest first. */
    public List<Episode> endedWarnings() {
        return paused.stream()
                .filter(episode -> episode.severity() != Severity.NOTICE)
                .toList();
    }

    /** Returns the active findings that are more than a notice, the most important first. */
    public List<Episode> warnings() {
        return listed().filter(episode -> episode.severity() != Severity.NOTICE)
                .sorted(Comparator.comparing(Episode::finding, Finding.BY_IMPORTANCE))
                .toList();
    }

    /** Returns the active notices of holds that last far longer than usual. */
    public List<Episode> longHolds() {
        return active.values().stream()
                .filter(episode ->
                        episode.severity() == Severity.NOTICE && episode.kind() == FindingKind.HANGING_HOLDER)
                .toList();
    }

    Diagnosis diagnosis(DiagnosisScope scope) {
        List<Episode> shown =
                listed().limit(Math.max(MAX_ACTIVE, active.size())).toList();
        List<Finding> now = shown.stream()
                .filter(episode -> !scope.failures().checks().contains(episode.kind()))
                .map(episode -> episode.asActive(true))
                .sorted(Finding.BY_IMPORTANCE)
                .toList();
        List<Finding> ended = paused.stream()
                .filter(episode -> !unresolved.contains(episode) || !shown.contains(episode))
                .map(episode -> unresolved.contains(episode) ? episode.asEnded() : episode.finding())
                .toList();
        return new Diagnosis(now, ended, leftOut, scope);
    }
}
