package io.ticketing.app.console.views.overview.answers;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** The active findings that the operator has muted, followed from one diagnosis to the next. Instances are immutable. */
public final class Mutes {
    /** No finding is known. */
    public static final Mutes NONE = new Mutes(List.of(), Map.of());

    private final List<Finding> active;
    private final Map<Id, Mute> byFinding;

    private record Id(FindingKind kind, long number, String subject) {
        static Id of(Finding finding) {
            return new Id(finding.kind(), finding.number(), finding.subject());
        }
    }

    private Mutes(List<Finding> active, Map<Id, Mute> byFinding) {
        this.active = active;
        this.byFinding = byFinding;
    }

    /** Returns the mute of a finding, even if it has lapsed. */
    public Optional<Mute> of(Finding finding) {
        return Optional.ofNullable(byFinding.get(Id.of(finding))).filter(_ -> finding.isActive());
    }

    /** Returns whether the finding is muted and has not become worse since. */
    public boolean isQuiet(Finding finding) {
        return of(finding).filter(known -> !known.hasLapsed()).isPresent();
    }

    /** Mutes a finding with its newest figures, unless it has ended. */
    public Mutes with(Finding finding, long nowNanos) {
        Map<Id, Mute> next = new HashMap<>(byFinding);
        active.stream()
                .filter(newest -> Id.of(newest).equals(Id.of(finding)))
                .forEach(newest ->
                        next.put(Id.of(newest), new Mute(nowNanos, finding.severity(), newest.evidence(), false)));
        return new Mutes(active, next);
    }

    public Mutes without(Finding finding) {
        Map<Id, Mute> next = new HashMap<>(byFinding);
        next.remove(Id.of(finding));
        return new Mutes(active, next);
    }

    /** Passes each mute on to what has become of its finding, and drops it if the finding has ended. */
    public Mutes follow(List<Finding> findings) {
        Map<Id, Mute> next = new HashMap<>();
        if (!byFinding.isEmpty()) {
            // All findings are paired, so that a mute cannot move to another finding with the same subject.
            List<Finding> before = new ArrayList<>(active);
            List<Finding> after = new ArrayList<>(findings);
            for (BiPredicate<Finding, Finding> likeness : likenesses()) {
                for (Iterator<Finding> unpaired = after.iterator(); unpaired.hasNext(); ) {
                    Finding is = unpaired.next();
                    Optional<Finding> was = claim(before, each -> each.kind() == is.kind() && likeness.test(each, is));
                    was.flatMap(this::of).ifPresent(known -> next.put(Id.of(is), known.after(is)));
                    was.ifPresent(_ -> unpaired.remove());
                }
            }
        }
        return new Mutes(findings, next);
    }

    /**
     * Returns the signs that two findings are the same, the surest first. The number changes once the history has been
     * loaded, and the subject changes when another key becomes the worst affected.
     */
    private List<BiPredicate<Finding, Finding>> likenesses() {
        BiPredicate<Finding, Finding> subject =
                (was, is) -> was.subject().equals(is.subject()) && !isRecurrence(was, is);
        BiPredicate<Finding, Finding> keys = (was, is) -> !Collections.disjoint(was.keys(), is.keys());
        BiPredicate<Finding, Finding> number = (was, is) -> was.number() == is.number();
        return List.of(
                subject.and(keys).and(number),
                subject.and(keys),
                subject.and(number),
                subject,
                number.and((was, is) -> was.sinceNanos() == is.sinceNanos()));
    }

    /** Returns whether a finding began after the mute. One whose severity drops only seems to begin anew. */
    private boolean isRecurrence(Finding was, Finding is) {
        return was.number() != is.number()
                && is.severity().isAtLeast(was.severity())
                && of(was).filter(known -> is.sinceNanos() > known.atNanos()).isPresent();
    }

    private static Optional<Finding> claim(List<Finding> unclaimed, Predicate<Finding> fits) {
        Optional<Finding> found = unclaimed.stream().filter(fits).findFirst();
        found.ifPresent(unclaimed::remove);
        return found;
    }
}
