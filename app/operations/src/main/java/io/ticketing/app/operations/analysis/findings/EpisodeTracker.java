package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.account.Harm;
import io.ticketing.app.operations.analysis.account.Ledger;
import io.ticketing.app.operations.analysis.attribution.PatternAccount;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns the results of successive runs of the checks into {@linkplain Episode episodes}, so that one cause is one
 * finding. An episode is kept for an hour after it ends.
 */
final class EpisodeTracker {
    /** Trouble that returns within this time continues its earlier finding. */
    static final long RECURRENCE_NANOS = TimeWindow.FIVE_MINUTES.nanos();

    private static final int MAX_ACTIVE = 100;
    private static final int MAX_WATCHED_KEYS = 10;
    private static final long KEPT_NANOS = TimeWindow.HOUR.nanos();

    /** Harm that outlasts its cause by this long has become a finding of its own. */
    private static final long AFTERMATH_NANOS = 60 * Check.SECOND;

    /** An effect may be dated this long before its cause. */
    private static final long TOGETHER_NANOS = 2 * Check.SECOND;

    /** The harm of a whole pattern is dated less exactly. */
    private static final long ROUGHLY_TOGETHER_NANOS = 15 * Check.SECOND;

    /** These kinds are about a key with two holders, so they are never a mere effect of a blocked key. */
    private static final Set<FindingKind> NEVER_EFFECTS = Set.of(FindingKind.LEASE_OVERRUN, FindingKind.RESTART);

    private final Map<Identity, Episode> active = new LinkedHashMap<>();

    /** The episodes that are not occurring now, newest first, each as it is told once it has ended. */
    private final SequencedMap<Episode, Finding> paused = new LinkedHashMap<>();

    private Set<Episode> unresolved = Set.of();
    private long lastNumber;
    private long updatedNanos;
    private int leftOut;

    private record Identity(FindingKind kind, Object of) {}

    boolean isActive(FindingKind kind, Object identity) {
        Episode episode = active.get(new Identity(kind, identity));
        return episode != null && episode.severity().isAtLeast(Severity.WARNING);
    }

    /** Returns when the present occurrence of this trouble began, which a check may no longer see. */
    long beganNanos(Symptom symptom) {
        Episode episode = active.get(new Identity(symptom.kind(), symptom.identity()));
        return episode == null ? symptom.sinceNanos() : episode.beganNanos();
    }

    /** Starts, extends and ends the episodes. Those whose check is not in {@code checked} stay unchanged. */
    void update(CheckRound now, List<Check> checked) {
        leftOut = 0;
        updatedNanos = now.nanos();
        Stream.concat(active.values().stream(), unresolved.stream())
                .forEach(episode -> episode.compareDeclaration(now));
        Set<Identity> reported = now.symptoms().stream()
                .map(symptom -> new Identity(symptom.kind(), symptom.identity()))
                .collect(Collectors.toSet());
        for (Check check : checked) {
            active.entrySet()
                    .removeIf(each -> each.getKey().kind() == check.kind()
                            && !reported.contains(each.getKey())
                            && ends(each.getValue(), check, now));
        }
        now.symptoms().stream()
                .sorted(Comparator.comparing(Symptom::severity))
                .forEachOrdered(symptom -> record(symptom, reported));
        active.values().forEach(episode -> episode.compareDeclaration(now));
        paused.keySet().removeIf(episode -> updatedNanos - episode.seenNanos() > KEPT_NANOS);
        unresolved = paused.keySet().stream()
                .filter(episode -> isUnresolved(episode, now))
                .collect(Collectors.toSet());
    }

    /** A warning that is not occurring stays active while it is expected back, or while its harm goes on. */
    private boolean isUnresolved(Episode episode, CheckRound now) {
        long pausedNanos = updatedNanos - episode.seenNanos();
        if (episode.severityOnceEnded() == Severity.NOTICE
                || episode.isRedeclared()
                || pausedNanos > RECURRENCE_NANOS
                || episode.firstKey()
                        .filter(key ->
                                now.symptoms().stream().anyMatch(other -> other.isWarning() && other.concerns(key)))
                        .isPresent()) {
            return false;
        }
        return pausedNanos < episode.expectedBackNanos()
                || (episode.kind().explainsHarm()
                        && pausedNanos <= AFTERMATH_NANOS
                        && episode.keys().stream()
                                .limit(MAX_WATCHED_KEYS)
                                .anyMatch(key -> doesHarmGoOn(episode, key, now)));
    }

    private static boolean doesHarmGoOn(Episode episode, Key key, CheckRound now) {
        boolean isStillQueued = now.observations().tracker().queues().of(new Subject.OfKey(key)).stream()
                .limit(1)
                .anyMatch(first -> first.sinceNanos() < Math.max(episode.seenNanos(), now.nanos() - Check.SECOND));
        PatternAccount account = now.account().of(key);
        boolean hasFailedSince = account.ledger()
                        .since(episode.seenNanos() + Ledger.SLOT_NANOS, now.nanos())
                        .failures()
                > 0;
        return (isStillQueued && now.observations().patterns().profileOf(key).is(KeyUse.MUTEX))
                || account.harm()
                        .filter(Harm::isLarge)
                        .filter(harm -> hasFailedSince
                                || episode.hasRecurred()
                                || harm.sinceNanos() < episode.beganNanos() - 2 * Ledger.SLOT_NANOS)
                        .isPresent();
    }

    private void record(Symptom symptom, Set<Identity> reported) {
        Identity identity = new Identity(symptom.kind(), symptom.identity());
        Episode episode = active.get(identity);
        if (episode != null && episode.severity() == symptom.severity()) {
            episode.see(symptom, updatedNanos);
            return;
        }
        if (episode == null) {
            if (active.size() >= MAX_ACTIVE && !makesRoomFor(symptom)) {
                leftOut++;
                return;
            }
            episode = new Episode(++lastNumber, Math.min(symptom.sinceNanos(), updatedNanos), symptom, updatedNanos);
        } else if (symptom.severity().isAtLeast(episode.severity())) {
            episode.see(symptom, updatedNanos);
        } else {
            // The more severe period is listed as a finding that has ended.
            pause(episode);
            episode = new Episode(++lastNumber, updatedNanos, symptom, updatedNanos);
        }
        active.put(identity, episode);
        takeRepeatedBy(symptom).ifPresent(episode::succeed);
        paused.keySet().forEach(episode::compareWith);
        active.entrySet().removeIf(each -> !reported.contains(each.getKey()) && supersedes(symptom, each.getValue()));
        paused.keySet().removeIf(earlier -> supersedes(symptom, earlier));
    }

    /** Each restart loses other locks, so it is a finding of its own. */
    private Optional<Episode> takeRepeatedBy(Symptom symptom) {
        Optional<Episode> repeated = paused.keySet().stream()
                .filter(earlier -> earlier.isRepeatedBy(symptom)
                        && earlier.kind() != FindingKind.RESTART
                        && updatedNanos - earlier.seenNanos() <= RECURRENCE_NANOS)
                .findFirst();
        repeated.ifPresent(paused::remove);
        return repeated;
    }

    /** Returns whether an earlier finding was only the first sign of this cause, which took longer to recognise. */
    private static boolean supersedes(Symptom cause, Episode earlier) {
        long fromNanos = cause.sinceNanos() - ROUGHLY_TOGETHER_NANOS;
        if (cause.kind() == FindingKind.RESTART) {
            return earlier.kind() == FindingKind.UNREACHABLE && earlier.seenNanos() >= fromNanos;
        }
        boolean isFirstSign = cause.kind().firstSigns().contains(earlier.kind()) && earlier.sinceNanos() >= fromNanos;
        boolean isSameHold = earlier.kind() == FindingKind.HANGING_HOLDER
                && earlier.severity() == Severity.NOTICE
                && earlier.seenNanos() >= cause.sinceNanos();
        return cause.isWarning()
                && (isFirstSign || isSameHold)
                && earlier.firstKey().filter(cause::concerns).isPresent();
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

    private boolean ends(Episode episode, Check check, CheckRound now) {
        Optional<Symptom> cause = episode.firstKey()
                .filter(_ -> !NEVER_EFFECTS.contains(check.kind()))
                .flatMap(key -> now.causeAt(key)
                        .or(() -> now.causeOf(now.account().of(key)).filter(_ -> check.lingerNanos() > 0)))
                .filter(symptom -> symptom.severity().isAtLeast(episode.severity()));
        if (cause.isPresent() && cause.get().sinceNanos() <= episode.sinceNanos() + TOGETHER_NANOS) {
            // It was only an effect, so it is not listed as ended.
            return true;
        }
        if (cause.isEmpty() && check.lingerNanos() > 0 && now.isWithin(check.lingerNanos(), episode.seenNanos())) {
            return false;
        }
        pause(episode);
        return true;
    }

    private void pause(Episode episode) {
        episode.pause();
        paused.putFirst(episode, episode.asEnded());
        if (paused.size() > Diagnosis.MAX_ENDED) {
            paused.remove(paused.reversed().entrySet().stream()
                    .filter(each -> each.getValue().severity() == Severity.NOTICE)
                    .findFirst()
                    .orElseGet(paused::lastEntry)
                    .getKey());
        }
    }

    Diagnosis diagnosis(DiagnosisScope scope) {
        List<Finding> now =
                active.values().stream().map(Episode::asActive).collect(Collectors.toCollection(ArrayList::new));
        List<Finding> ended = new ArrayList<>();
        paused.forEach((episode, finding) -> {
            if (unresolved.contains(episode) && now.size() < MAX_ACTIVE) {
                now.add(episode.asActive());
            } else {
                ended.add(finding);
            }
        });
        now.sort(Finding.BY_IMPORTANCE);
        return new Diagnosis(List.copyOf(now), List.copyOf(ended), leftOut, scope);
    }
}
