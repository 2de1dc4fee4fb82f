package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.Finding;
import java.util.List;

/** A disturbance that has struck some applications. */
record Trouble(Disturbance disturbance, List<Application> victims, int onsetSeconds) {
    boolean hasVictimIn(Finding finding) {
        return victims.stream().anyMatch(victim -> victim.isNamedIn(finding));
    }

    boolean isExplainedBy(Finding finding) {
        return disturbance.isExplainedBy(finding)
                && victims.stream()
                        .allMatch(victim -> victim.keysAtFault.isEmpty()
                                || victim.keysAtFault.stream().anyMatch(finding::concerns));
    }
}
