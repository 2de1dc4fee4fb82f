package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.checks.Symptom;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Says which findings belong to the record of an incident, which another program may have written. This class is thread-safe. */
public final class IncidentFindings {
    private static final int MAX_COMPARED_KEYS = 50;

    /** The kinds that open or explain an incident of the service itself. */
    private static final Set<FindingKind> OF_SERVICE = Set.of(
            FindingKind.STALLED,
            FindingKind.NO_LEADER,
            FindingKind.UNREACHABLE,
            FindingKind.RESTART,
            FindingKind.REPLICAS_DIFFER,
            FindingKind.CAPACITY,
            FindingKind.REFUSED_CONNECTIONS);

    private IncidentFindings() {}

    /** Returns the one of these active findings to act on, if the incident goes on. */
    public static Optional<Finding> explaining(IncidentRecord incident, List<Finding> active) {
        return active.stream()
                .filter(finding -> incident.goesOn()
                        && (isNamedBy(incident, finding)
                                || (finding.severity().isAtLeast(Severity.WARNING)
                                        && finding.kind() != FindingKind.THRESHOLD
                                        && isAbout(incident, finding))))
                .min(Comparator.comparing((Finding finding) -> finding.kind() == FindingKind.DEGRADED)
                        .thenComparing(finding -> incident.cause()
                                .filter(finding::isSameTroubleAs)
                                .isEmpty())
                        .thenComparing(finding -> !isNamedBy(incident, finding)));
    }

    /** Returns the cause as the record has it, in the past tense. If it has none, the harm stands for it. */
    public static Finding recorded(IncidentRecord incident) {
        Finding cause = incident.cause().orElseGet(() -> ofHarm(incident));
        FindingMessage advice = switch (incident.state()) {
            case OPEN -> FindingMessage.STILL_OPEN;
            case QUIET ->
                cause.isActive() || cause.advice().equals(FindingMessage.NO_ACTION)
                        ? FindingMessage.STILL_OPEN
                        : cause.advice();
            case UNKNOWN -> FindingMessage.of("ended.advice.unknown");
            case ENDED -> cause.isActive() ? FindingMessage.ENDED : cause.advice();
        };
        return cause.endedAt(Math.max(cause.sinceNanos(), cause.lastNanos(incident.lastNanos())), advice);
    }

    private static Finding ofHarm(IncidentRecord incident) {
        Symptom harm = new Symptom(FindingKind.DEGRADED, "", Severity.WARNING, incident.sinceNanos())
                .withSubject(incident.subject())
                .keys(incident.key().stream().toList())
                .addSentence(incident.harm().orElse(FindingMessage.of("incident.untold")))
                .withAdvice(new NextStep.ShowKeys(), "ended.advice.open");
        return (incident.subject().isEmpty() ? harm : harm.allKeysOf(new KeyPattern(incident.subject())))
                .describe()
                .withNumber(Finding.JOURNAL_NUMBER + incident.id().hashCode());
    }

    /** Returns whether a finding says nothing that the incident does not. */
    public static boolean isToldBy(IncidentRecord incident, Finding finding) {
        long lastNanos = finding.lastNanos(Long.MAX_VALUE);
        // A mild cause may outlast the page. A finding's subject changes when another key becomes the worst affected.
        return incident.overlaps(finding.sinceNanos(), lastNanos)
                && (incident.state() != IncidentRecord.State.ENDED
                        || lastNanos <= incident.knownNanos() + IncidentRecord.SLACK_NANOS)
                && (isNamedBy(incident, finding)
                        || ((hasKindOfCause(incident, finding) || finding.kind() == FindingKind.DEGRADED)
                                && isAbout(incident, finding)));
    }

    static boolean isAbout(IncidentRecord incident, Finding finding) {
        if (incident.subject().isEmpty()) {
            // A slow disk is often harmless, so it must not pass for the cause of an earlier outage.
            return finding.kind() == FindingKind.SLOW_DISK
                    ? hasKindOfCause(incident, finding)
                    : OF_SERVICE.contains(finding.kind()) || isNamedBy(incident, finding);
        }
        return isNamedBy(incident, finding)
                || finding.pattern().equals(Optional.of(new KeyPattern(incident.subject())))
                || finding.keys().stream().limit(MAX_COMPARED_KEYS).anyMatch(incident::concerns);
    }

    private static boolean isNamedBy(IncidentRecord incident, Finding finding) {
        return incident.causes().stream().anyMatch(finding::isSameTroubleAs);
    }

    private static boolean hasKindOfCause(IncidentRecord incident, Finding finding) {
        return incident.causes().stream().anyMatch(cause -> cause.kind() == finding.kind());
    }
}
