package io.ticketing.app.console.views.contention.waits;

import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitCycle;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitLink;
import java.util.Optional;

/** What the diagnosis says about a cycle of waits. */
final class CycleFindings {
    private CycleFindings() {}

    /** Threads that queue behind each other form brief cycles, so a cycle is a deadlock only once it has that finding. */
    static Optional<Finding> deadlockOf(WaitCycle cycle, Diagnosis diagnosis) {
        return diagnosis.active().stream()
                .filter(finding -> finding.kind() == FindingKind.DEADLOCK)
                .filter(finding -> cycle.links().stream().map(WaitLink::key).anyMatch(finding::concerns))
                .findFirst();
    }

    /** Returns the lock of a cycle that may be offered for a force release. Only its finding decides that. */
    static Optional<WaitLink> advisedBy(Finding deadlock, WaitCycle cycle) {
        if (!(deadlock.nextStep() instanceof NextStep.Release advice)) {
            return Optional.empty();
        }
        return cycle.links().stream()
                .filter(link ->
                        advice.keys().stream().anyMatch(held -> held.key().equals(link.key())))
                .findFirst();
    }
}
