package io.ticketing.app.operations.analysis.findings.engine;

import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.stored.MonitorsWord;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries the findings of a monitor in the diagnosis of a reader that does not know enough yet. Each is carried until the
 * reader finds the same, or has seen enough to judge that it is gone. Times are from the local monotonic clock. This class is
 * not thread-safe.
 */
public final class CarriedFindings {
    private static final long MINUTE = TimeUnit.SECONDS.toNanos(60);

    /** A word that is not repeated is carried for at most this long, however slowly the history loads. */
    private static final long KEPT_NANOS = 5 * MINUTE;

    /** Harm is judged every 5 s, so checks that have only just caught up may not have their finding yet. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Two monitors date the same trouble a little differently. */
    private static final long SLACK_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Commands ask for the diagnosis after each update. */
    private static final long CONFIRM_EVERY_NANOS = TimeUnit.SECONDS.toNanos(1) / 5;

    private final DiagnosisEngine engine;

    /** When each dead holder was last seen back, by the subject of its finding. */
    private final Map<String, Long> backNanos = new HashMap<>();

    private Journal journal = Journal.NONE;
    private @Nullable MonitorsWord word;
    private List<Told> told = List.of();
    private OptionalLong confirmedNanos = OptionalLong.empty();
    private List<Finding> carried = List.of();
    private OptionalLong toldNanos = OptionalLong.empty();
    private Diagnosis own = Diagnosis.NONE;
    private List<Finding> active = List.of();
    private boolean wasAsked;

    /** One occurrence of a finding, through the monitor's successive words. */
    private static final class Told {
        private Finding finding;

        /** When it was last carried because the reader's own checks were not up to date. */
        private OptionalLong unjudgedNanos = OptionalLong.empty();

        private boolean wasFound;
        private boolean isGone;

        Told(Finding finding) {
            this.finding = finding;
        }
    }

    public CarriedFindings(DiagnosisEngine engine) {
        this.engine = engine;
    }

    /** Takes the journal of each update, so that the analysis of a history knows a word that is old by the time it is asked. */
    public void hear(Journal next, long presentNanos) {
        if (!next.equals(journal)) {
            MonitorsWord.of(next)
                    .filter(newest -> newest.canBeTakenUpAt(presentNanos))
                    .ifPresent(newest -> {
                        journal = next;
                        word = newest;
                        confirmedNanos = OptionalLong.empty();
                    });
        }
    }

    /**
     * Returns the engine's diagnosis with the findings that are carried.
     *
     * @param reader is given the keys whose present state is needed. It returns empty while no keys arrive, and the findings
     *     then stay as they were last seen
     */
    public Diagnosis diagnosis(
            DiagnosisScope scope, Function<Set<Key>, Optional<MonitorsWord.Reader>> reader, long presentNanos) {
        MonitorsWord last = word;
        boolean isDue = !engine.diagnosis().withScope(scope).isSameAs(own)
                || confirmedNanos.stream().allMatch(nanos -> presentNanos - nanos >= CONFIRM_EVERY_NANOS);
        List<Finding> before = carried;
        if (last != null && isDue) {
            confirmedNanos = OptionalLong.of(presentNanos);
            reader.apply(last.keys()).ifPresent(present -> {
                follow(presentNanos - last.atNanos() > KEPT_NANOS ? List.of() : standing(last, present, presentNanos));
                if (!wasAsked && last.isFreshAt(presentNanos)) {
                    // The analysis of a history takes over between two of its judgements.
                    told.forEach(each -> each.unjudgedNanos = OptionalLong.of(presentNanos));
                }
                carried = told.stream()
                        .filter(each -> isCarried(each, scope, last, presentNanos))
                        .map(each -> each.finding)
                        .toList();
                toldNanos = carried.isEmpty() ? OptionalLong.empty() : OptionalLong.of(last.atNanos());
            });
        }
        wasAsked = true;
        Diagnosis next = engine.diagnosis().withScope(scope);
        if (!next.isSameAs(own) || !carried.equals(before)) {
            own = next;
            active = carried.isEmpty() ? next.active() : joined(next.active());
        }
        return new Diagnosis(active, own.ended(), own.leftOut(), scope, toldNanos);
    }

    /** A return shows only while the new grant lasts, so it is remembered until the monitor has looked again. */
    private List<Finding> standing(MonitorsWord last, MonitorsWord.Reader present, long presentNanos) {
        backNanos.values().removeIf(nanos -> nanos < last.atNanos());
        last.holdersBack(present).forEach(subject -> backNanos.put(subject, presentNanos));
        return last.findings(present).stream()
                .filter(finding ->
                        finding.kind() != FindingKind.DEAD_HOLDER || !backNanos.containsKey(finding.subject()))
                .toList();
    }

    private void follow(List<Finding> findings) {
        List<Told> unpaired = new ArrayList<>(told);
        List<Told> next = new ArrayList<>();
        for (Finding finding : findings) {
            Told known = unpaired.stream()
                    .filter(each -> each.finding.isSameTroubleAs(finding)
                            && Math.abs(each.finding.sinceNanos() - finding.sinceNanos()) <= SLACK_NANOS)
                    .findFirst()
                    .orElseGet(() -> new Told(finding));
            unpaired.remove(known);
            known.finding = finding.withNumber(known.finding.number());
            next.add(known);
        }
        told = next;
    }

    /** Alarms need no knowledge of what is usual, so the reader's own take over as soon as it is up to date. */
    private boolean isCarried(Told each, DiagnosisScope scope, MonitorsWord last, long presentNanos) {
        Finding finding = each.finding;
        if (!scope.isComplete() || scope.failures().checks().contains(finding.kind())) {
            each.unjudgedNanos = OptionalLong.of(presentNanos);
            return !each.isGone;
        }
        Diagnosis found = engine.diagnosis();
        Optional<Finding> same =
                found.active().stream().filter(finding::isSameTroubleAs).findFirst();
        if (same.isPresent() && (each.wasFound || !isWeaker(same.get(), finding))) {
            if (!each.wasFound && isSameOccurrence(same.get(), finding)) {
                engine.continueFrom(finding, last.atNanos(), same.get().number());
            }
            each.wasFound = true;
            each.isGone = false;
            return false;
        }
        boolean knowsAsMuch = same.isEmpty() && finding.sinceNanos() - scope.fromNanos() >= MINUTE;
        boolean isOnItsOwn = !last.isFreshAt(presentNanos) && scope.toNanos() - scope.fromNanos() >= MINUTE;
        each.isGone |= each.wasFound
                || finding.kind() == FindingKind.THRESHOLD
                || found.active().stream().anyMatch(other -> isCauseOf(other, finding))
                || found.ended().stream().anyMatch(ended -> isEndOf(ended, finding))
                || ((knowsAsMuch || isOnItsOwn)
                        && each.unjudgedNanos.stream().allMatch(nanos -> scope.toNanos() - nanos >= GRACE_NANOS));
        return !each.isGone;
    }

    /** A reader that has not seen the usual holds takes a hang for a long hold, or advises against its release. */
    private static boolean isWeaker(Finding own, Finding told) {
        return !own.severity().isAtLeast(told.severity())
                || (told.nextStep() instanceof NextStep.Release && !(own.nextStep() instanceof NextStep.Release));
    }

    private static boolean isSameOccurrence(Finding own, Finding told) {
        long laterNanos = own.sinceNanos() - told.sinceNanos();
        return Math.abs(laterNanos) <= SLACK_NANOS
                || (laterNanos > 0 && !told.isPaused() && own.earlier().isEmpty());
    }

    private static boolean isEndOf(Finding ended, Finding told) {
        return ended.isSameTroubleAs(told)
                && ended.severity().isAtLeast(told.severity())
                && ended.untilNanos().orElseThrow() >= told.sinceNanos()
                && !(told.nextStep() instanceof NextStep.Release);
    }

    /** Returns whether one finding has the narrower explanation for the other's harm. */
    private static boolean isCauseOf(Finding cause, Finding effect) {
        return cause.kind().compareTo(effect.kind()) < 0
                && effect.kind().mayBeFirstSign()
                && cause.severity().isAtLeast(effect.severity())
                && !cause.isPaused()
                && effect.keys().stream().limit(1).anyMatch(cause.keys()::contains);
    }

    /** Trouble that has become worse since the monitor's word is told at once. */
    private List<Finding> joined(List<Finding> found) {
        List<Finding> shown = carried.stream()
                .filter(finding -> found.stream()
                        .noneMatch(other -> other.isSameTroubleAs(finding)
                                && !finding.severity().isAtLeast(other.severity())))
                .toList();
        Stream<Finding> others = found.stream()
                .filter(finding ->
                        shown.stream().noneMatch(other -> other.isSameTroubleAs(finding) || isCauseOf(other, finding)));
        return Stream.concat(shown.stream(), others)
                .sorted(Finding.BY_IMPORTANCE)
                .toList();
    }
}
