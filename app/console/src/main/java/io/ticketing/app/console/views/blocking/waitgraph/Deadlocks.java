package io.ticketing.app.console.views.blocking.waitgraph;

import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitCycle;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitLink;

/**
 * Checks whether a wait cycle is a deadlock. Threads that queue behind each other form brief cycles, so a cycle counts
 * as a deadlock only once the console's problem diagnosis reports it as one.
 */
final class Deadlocks {
    private Deadlocks() {}

    /** Returns whether the diagnosis currently reports a deadlock that involves a key of the cycle. */
    static boolean isDeadlock(WaitCycle cycle, Diagnosis diagnosis) {
        return diagnosis.active().stream()
                .filter(finding -> finding.kind() == FindingKind.DEADLOCK)
                .anyMatch(finding -> cycle.links().stream().map(WaitLink::key).anyMatch(finding::concerns));
    }
}
