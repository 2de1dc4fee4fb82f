package io.ticketing.app.console.views.findings;

import io.ticketing.app.console.kit.LiveCell;
import io.ticketing.app.console.kit.SeverityStyles;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.alarms.AlarmSource;
import io.ticketing.app.operations.analysis.alarms.AlarmsSnapshot;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Gives every view of a window the same findings, in the same words. Use it only on the JavaFX thread. */
public final class CurrentFindings {
    private final InsightSource source;
    private final AlarmSource alarms;
    private final NameLookup names;
    private final Supplier<ClockMapping> now;
    private InsightSnapshot seen = InsightSnapshot.NONE;
    private AlarmsSnapshot raised = AlarmsSnapshot.NONE;
    private Diagnosis diagnosis = Diagnosis.NONE;

    public CurrentFindings(InsightSource source, AlarmSource alarms, NameLookup names, Supplier<ClockMapping> now) {
        this.source = source;
        this.alarms = alarms;
        this.names = names;
        this.now = now;
    }

    /** Returns the findings with the alarms. The same instance is returned until there is a newer one. */
    @SuppressWarnings("ReferenceEquality") // Snapshots are large, and a new one is always a new instance.
    public Diagnosis diagnosis() {
        InsightSnapshot newest = source.newest();
        AlarmsSnapshot newestAlarms = alarms.newest();
        if (newest != seen || newestAlarms != raised) {
            seen = newest;
            raised = newestAlarms;
            diagnosis = seen.diagnosisWith(raised);
        }
        return diagnosis;
    }

    /** Returns the most important active finding about a key, a pattern or a host. */
    public Optional<Finding> about(Subject subject) {
        return diagnosis().about(subject);
    }

    /** Returns whether the finding about a subject is a warning or worse. */
    public boolean isTroubled(Subject subject) {
        return about(subject)
                .filter(found -> found.severity().isAtLeast(Severity.WARNING))
                .isPresent();
    }

    /** Returns the open incident of a key or a pattern, or else the one that has this finding as a cause. */
    Optional<IncidentRecord> incidentOf(Optional<Subject> subject, Optional<Finding> finding) {
        IncidentList list = source.newest().list();
        return finding.flatMap(list::causedBy)
                .or(() -> list.open().stream()
                        .filter(row -> subject.filter(one -> isAbout(row.incident(), one))
                                .isPresent())
                        .findFirst())
                .map(IncidentList.Row::incident);
    }

    private static boolean isAbout(IncidentRecord incident, Subject subject) {
        return subject instanceof Subject.OfKey(Key key)
                ? incident.concerns(key)
                : subject.equals(new Subject.OfPattern(new KeyPattern(incident.subject())));
    }

    /** Words the last cause of an incident that concerns a subject, or else its leading one. */
    String causeIn(IncidentRecord incident, Optional<Subject> subject) {
        return incident.causes().reversed().stream()
                .filter(cause -> incident.causes().size() > 1
                        && subject.filter(cause::isAbout).isPresent())
                .findFirst()
                .map(formatter()::lead)
                .orElseGet(() -> rows().cause(incident));
    }

    IncidentRowFormatter rows() {
        return new IncidentRowFormatter(names, now.get());
    }

    public FindingFormatter formatter() {
        return new FindingFormatter(names, now.get());
    }

    /** Gives the cell of a key, a pattern or a client the icon and the title of its finding, or removes them. */
    public void mark(LiveCell<?> cell, Optional<Finding> found) {
        found.ifPresentOrElse(
                finding -> {
                    cell.icon(
                            SeverityStyles.icon(finding.severity()),
                            "finding-" + finding.severity().id());
                    cell.hint(
                            List.of(finding.kind(), finding.severity()),
                            () -> formatter().title(finding));
                },
                () -> {
                    cell.icon(null, "");
                    cell.hint("", () -> "");
                });
    }
}
