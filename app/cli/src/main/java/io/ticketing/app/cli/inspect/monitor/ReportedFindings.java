package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.cli.inspect.ConsoleLinks;
import io.ticketing.app.cli.inspect.FindingServices;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameLookup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/** Recognises the findings of one diagnosis in the next, and so tells which have begun, changed or ended. This class is not thread-safe. */
final class ReportedFindings {
    private final ConsoleLinks links;
    private List<ReportedFinding> active = List.of();

    /** The findings that have left the diagnosis while the monitor was blind, and whose end is not told yet. */
    private List<ReportedFinding> unconfirmed = List.of();

    ReportedFindings(ConsoleLinks links) {
        this.links = links;
    }

    /** Returns the active findings, the most important first. */
    List<ReportedFinding> active() {
        return active;
    }

    /**
     * Takes the next diagnosis, and returns what has changed.
     *
     * @param areNumbersKept whether the last diagnosis came from the same analysis
     * @param isObserving false puts off the ends, because a lost majority also leaves the diagnosis when the last node dies
     */
    List<FindingChange> update(
            Diagnosis diagnosis, boolean areNumbersKept, boolean isObserving, NameLookup names, ClockMapping now) {
        List<ReportedFinding> gone = new ArrayList<>(active);
        Map<Long, ReportedFinding> before = new HashMap<>();
        pair(diagnosis.active(), gone, before, (one, other) -> areNumbersKept && one.number() == other.number());
        gone.addAll(unconfirmed);
        // A finding also gets a new number when it becomes less severe.
        pair(diagnosis.active(), gone, before, (one, other) -> one.subject().equals(other.subject()));

        for (Finding finding : diagnosis.active()) {
            ReportedFinding known = before.get(finding.number());
            if (known != null && new FindingServices(finding, names).isOnlyOfOtherTeams(known.team())) {
                gone.add(before.remove(finding.number()));
            }
        }
        List<FindingChange> changes = new ArrayList<>();
        Set<FindingKind> unchecked = diagnosis.scope().failures().checks();
        unconfirmed = gone.stream()
                .filter(known ->
                        !isObserving || unchecked.contains(known.finding().kind()))
                .toList();
        gone.removeAll(unconfirmed);
        gone.forEach(ended -> changes.add(new FindingChange(Change.ENDED, ended, asEnded(ended, diagnosis))));
        List<ReportedFinding> next = new ArrayList<>();
        for (Finding finding : diagnosis.active()) {
            ReportedFinding known = before.get(finding.number());
            ReportedFinding reported = known == null ? begin(finding, names, now) : follow(known, finding, now);
            next.add(reported);
            if (known == null || known.finding().severity() != finding.severity()) {
                changes.add(new FindingChange(
                        known == null ? Change.BEGAN : Change.CHANGED, reported, Optional.of(finding)));
            }
        }
        active = List.copyOf(next);
        return changes;
    }

    /** Moves each reported finding that one of the present findings continues from {@code unpaired} to {@code paired}. */
    private static void pair(
            List<Finding> present,
            List<ReportedFinding> unpaired,
            Map<Long, ReportedFinding> paired,
            BiPredicate<Finding, Finding> isSame) {
        for (Finding finding : present) {
            unpaired.removeIf(known -> known.finding().kind() == finding.kind()
                    && isSame.test(known.finding(), finding)
                    && paired.putIfAbsent(finding.number(), known) == null);
        }
    }

    private ReportedFinding begin(Finding finding, NameLookup names, ClockMapping now) {
        return new ReportedFinding(
                finding, finding.subject(), new FindingServices(finding, names).team(), links.to(finding, now));
    }

    private ReportedFinding follow(ReportedFinding known, Finding finding, ClockMapping now) {
        boolean isWorse = !known.finding().severity().isAtLeast(finding.severity());
        return new ReportedFinding(
                finding, known.subject(), known.team(), isWorse ? links.to(finding, now) : known.link());
    }

    private static Optional<Finding> asEnded(ReportedFinding last, Diagnosis diagnosis) {
        return diagnosis.ended().stream()
                .filter(ended -> ended.number() == last.finding().number()
                        && ended.kind() == last.finding().kind())
                .findFirst();
    }
}
