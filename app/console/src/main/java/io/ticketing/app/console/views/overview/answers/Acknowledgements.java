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

/** The active findings that the operator has acknowledged, followed from one diagnosis to the next. Instances are immutable. */
public final class Acknowledgements {
    /** No finding is known. */
    public static final Acknowledgements NONE = new Acknowledgements(List.of(), Map.of());

    private final List<Finding> active;
    private final Map<Id, Acknowledgement> byFinding;

    private record Id(FindingKind kind, long number, String subject) {
        static Id of(Finding finding) {
            return new Id(finding.kind(), finding.number(), finding.subject());
        }
    }

    private Acknowledgements(List<Finding> active, Map<Id, Acknowledgement> byFinding) {
        this.active = active;
        this.byFinding = byFinding;
    }

    /** Returns the acknowledgement of a finding, even if it has lapsed. */
    public Optional<Acknowledgement> of(Finding finding) {
        return Optional.ofNullable(byFinding.get(Id.of(finding))).filter(_ -> finding.isActive());
    }

    /** Returns whether the finding is acknowledged and has not become worse since. */
    public boolean isQuiet(Finding finding) {
        return of(finding).filter(known -> !known.hasLapsed()).isPresent();
    }

    /** Acknowledges a finding with its newest figures, unless it has ended. */
    public Acknowledgements with(Finding finding, long nowNanos) {
        Map<Id, Acknowledgement> next = new HashMap<>(byFinding);
        active.stream()
                .filter(newest -> Id.of(newest).equals(Id.of(finding)))
                .forEach(newest -> next.put(
                        Id.of(newest), new Acknowledgement(nowNanos, finding.severity(), newest.evidence(), false)));
        return new Acknowledgements(active, next);
    }

    public Acknowledgements without(Finding finding) {
        Map<Id, Acknowledgement> next = new HashMap<>(byFinding);
        next.remove(Id.of(finding));
        return new Acknowledgements(active, next);
    }

    /** Passes each acknowledgement on to what has become of its finding, and drops it if the finding has ended. */
    public Acknowledgements follow(List<Finding> findings) {
        Map<Id, Acknowledgement> next = new HashMap<>();
        if (!byFinding.isEmpty()) {
            // All findings are paired, so that an acknowledgement cannot move to another finding with the same subject.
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
        return new Acknowledgements(findings, next);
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

    /** Returns whether a finding began after the acknowledgement. One whose severity drops only seems to begin anew. */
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
