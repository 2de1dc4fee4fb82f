package io.ticketing.app.ui.waitgraph;

import io.ticketing.app.diagnosis.Diagnosis;
import io.ticketing.app.diagnosis.FindingKind;
import io.ticketing.app.insight.blocking.WaitCycle;
import io.ticketing.app.insight.blocking.WaitLink;

/**
 * Checks whether a wait cycle is a deadlock. Threads that queue behind each other form brief cycles, so only the
 * diagnosis may call a cycle a deadlock.
 */
final class Deadlocks {
    private Deadlocks() {}

    /** Returns whether an active deadlock finding concerns a key of the cycle. */
    static boolean isDeadlock(WaitCycle cycle, Diagnosis diagnosis) {
        return diagnosis.active().stream()
                .filter(finding -> finding.kind() == FindingKind.DEADLOCK)
                .anyMatch(finding -> cycle.links().stream().map(WaitLink::key).anyMatch(finding::concerns));
    }
}
