package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.series.TimeWindow;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Turns the results of successive runs of the checks into episodes. An episode is one unbroken period in which a check
 * keeps reporting the same problem. It is kept for an hour after it ends.
 */
final class EpisodeTracker {
    private static final int MAX_ACTIVE = 100;
    private static final int MAX_ENDED = 500;
    private static final long KEPT_NANOS = TimeWindow.HOUR.nanos();

    /**
     * How far apart a cause and its effect may start. An effect can appear shortly after its cause, or be dated shortly
     * before it.
     */
    private static final long TOGETHER_NANOS = 2 * Check.SECOND;

    /**
     * The kinds of problem that are never treated as a mere effect of a blocked key, because they are about a key that
     * has two holders.
     */
    private static final Set<FindingKind> NEVER_EFFECTS = Set.of(FindingKind.LEASE_OVERRUN, FindingKind.RESTART);

    private final Map<Identity, Episode> active = new LinkedHashMap<>();
    private final ArrayDeque<Finding> ended = new ArrayDeque<>();
    private long lastNumber;
    private int leftOut;

    private record Identity(FindingKind kind, Object of) {}

    private static final class Episode {
        final long number;
        final long sinceNanos;
        Symptom symptom;
        long seenNanos;

        Episode(long number, long sinceNanos, Symptom symptom) {
            this.number = number;
            this.sinceNanos = sinceNanos;
            this.symptom = symptom;
        }
    }

    boolean isActive(FindingKind kind, Object identity) {
        Episode episode = active.get(new Identity(kind, identity));
        return episode != null && episode.symptom.severity().isAtLeast(Severity.WARNING);
    }

    /**
     * Starts, extends and ends the tracked problems according to one run of the checks. Problems whose check is not in
     * {@code checked} stay unchanged.
     */
    void update(CheckRound now, List<Check> checked) {
        leftOut = 0;
        now.symptoms().stream()
                .sorted(Comparator.comparing(Symptom::severity))
                .forEachOrdered(symptom -> recordSymptom(symptom, now.nanos()));
        for (Check check : checked) {
            active.entrySet()
                    .removeIf(each -> each.getKey().kind() == check.kind() && ends(each.getValue(), check, now));
        }
        ended.removeIf(finding -> now.nanos() - finding.untilNanos().orElseThrow() > KEPT_NANOS);
    }

    private void recordSymptom(Symptom symptom, long nowNanos) {
        Identity identity = new Identity(symptom.kind(), symptom.identity());
        Episode episode = active.get(identity);
        long sinceNanos = Math.min(symptom.sinceNanos(), nowNanos);
        if (episode != null && !symptom.severity().isAtLeast(episode.symptom.severity())) {
            // The severity has dropped. Record the more severe period as a problem that has ended, and start a new
            // entry.
            end(episode);
            active.remove(identity);
            sinceNanos = nowNanos;
            episode = null;
        }
        if (episode == null) {
            if (active.size() >= MAX_ACTIVE && !makesRoomFor(symptom)) {
                leftOut++;
                return;
            }
            episode = new Episode(++lastNumber, sinceNanos, symptom);
            active.put(identity, episode);
            withdrawOutageOf(symptom);
        }
        episode.symptom = symptom;
        episode.seenNanos = nowNanos;
    }

    /**
     * Returns whether a new problem may be added although the list of active problems is full, and evicts a less severe
     * one if necessary. Many minor problems must not hide a more severe one or one of another kind.
     */
    private boolean makesRoomFor(Symptom symptom) {
        if (active.keySet().stream().noneMatch(identity -> identity.kind() == symptom.kind())) {
            return true;
        }
        return active.entrySet().stream()
                .filter(each -> !each.getValue().symptom.severity().isAtLeast(symptom.severity()))
                .findFirst()
                .map(lesser -> active.remove(lesser.getKey()))
                .isPresent();
    }

    /**
     * If the new problem is a server restart, removes the "unreachable" problems that ended just before it, because the
     * restart explains them.
     */
    private void withdrawOutageOf(Symptom symptom) {
        if (symptom.kind() == FindingKind.RESTART) {
            ended.removeIf(finding -> finding.kind() == FindingKind.UNREACHABLE
                    && finding.untilNanos().orElseThrow() >= symptom.sinceNanos() - 5 * TOGETHER_NANOS);
        }
    }

    private boolean ends(Episode episode, Check check, CheckRound now) {
        if (episode.seenNanos == now.nanos()) {
            return false;
        }
        Optional<Symptom> cause = episode.symptom.keys().stream()
                .filter(_ -> !NEVER_EFFECTS.contains(check.kind()))
                .limit(1)
                .flatMap(key -> now.causeAt(key).stream())
                .findFirst();
        if (cause.isPresent() && cause.get().sinceNanos() <= episode.sinceNanos + TOGETHER_NANOS) {
            // Drop this problem without listing it as ended: it was only an effect of a cause that took longer to
            // detect.
            return true;
        }
        if (cause.isEmpty() && check.lingerNanos() > 0 && now.isWithin(check.lingerNanos(), episode.seenNanos)) {
            return false;
        }
        end(episode);
        return true;
    }

    /**
     * Adds a problem to the list of ended ones. An "unreachable" warning is lowered to the severity notice, because it
     * needs no action once this program has reconnected.
     */
    private void end(Episode episode) {
        Severity severity =
                episode.symptom.kind() == FindingKind.UNREACHABLE && episode.symptom.severity() == Severity.WARNING
                        ? Severity.NOTICE
                        : episode.symptom.severity();
        ended.addFirst(episode.symptom.toFinding(
                episode.number, severity, episode.sinceNanos, OptionalLong.of(episode.seenNanos)));
        if (ended.size() > MAX_ENDED) {
            ended.remove(ended.reversed().stream()
                    .filter(finding -> finding.severity() == Severity.NOTICE)
                    .findFirst()
                    .orElse(ended.getLast()));
        }
    }

    Diagnosis diagnosis(DiagnosisScope scope) {
        List<Finding> now = active.values().stream()
                .map(episode -> episode.symptom.toFinding(
                        episode.number, episode.symptom.severity(), episode.sinceNanos, OptionalLong.empty()))
                .sorted(Finding.BY_IMPORTANCE)
                .toList();
        return new Diagnosis(now, List.copyOf(ended), leftOut, scope);
    }
}
