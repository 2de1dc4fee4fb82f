package io.ticketing.app.console.views.overview;

import static io.ticketing.app.operations.analysis.incidents.IncidentRecord.State.OPEN;
import static io.ticketing.app.operations.analysis.incidents.IncidentRecord.State.QUIET;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

class TroubleOrderTest {
    private final JournalScene server = new JournalScene(true);

    private OverviewSnapshot snapshot(String linkedSubject, Finding... active) {
        server.told.watched(-60, 0);
        OverviewSnapshot seen = server.read().at(JournalScene.NOW);
        return new OverviewSnapshot(
                seen.state(),
                seen.insight(),
                seen.alarms(),
                new Diagnosis(List.of(active), List.of(), 0, seen.diagnosis().scope()),
                seen.mutes(),
                seen.list().open().stream()
                        .map(IncidentList.Row::incident)
                        .filter(incident -> incident.subject().equals(linkedSubject))
                        .map(IncidentRecord::id)
                        .findFirst(),
                seen.faults(),
                seen.now(),
                seen.lookup());
    }

    private static List<String> subjectsOf(OverviewSnapshot snapshot) {
        return snapshot.troubles().stream()
                .map(trouble -> trouble.incident()
                        .map(IncidentRecord::subject)
                        .orElse(trouble.finding().subject()))
                .toList();
    }

    @Test
    void aNodeThatIsDownComesBeforeIncidentsWhoseTroubleHasStopped() {
        server.told.incident("aisle:1", QUIET, -12, -2).incident("manifest:1", QUIET, -13, -2);

        OverviewSnapshot snapshot = snapshot("", server.told.ofNodes(FindingKind.NODE_DOWN, Severity.WARNING, "n1"));

        assertThat(subjectsOf(snapshot)).containsExactly("n1", "aisle:*", "manifest:*");
        assertThat(Verdict.of(snapshot).headline()).contains("n1").doesNotContain("aisle");
    }

    @Test
    void aLinksIncidentComesFirstAndTheHeadlineCountsTheOthers() {
        server.told.incident("aisle:1", OPEN, -5, 0).incident("manifest:1", OPEN, -6, 0);

        assertThat(subjectsOf(snapshot(""))).containsExactly("aisle:*", "manifest:*");
        assertThat(subjectsOf(snapshot("manifest:*"))).containsExactly("manifest:*", "aisle:*");
        assertThat(Verdict.of(snapshot("manifest:*")).headline())
                .startsWith("415 requests of Payments for manifest:*")
                .endsWith("1 more incident goes on.");
    }

    @Test
    void aLinkedIncidentThatIsOverLeavesTheHeadlineToOneThatGoesOn() {
        server.told.incident("aisle:1", OPEN, -5, 0).incident("manifest:1", QUIET, -9, -2);

        assertThat(subjectsOf(snapshot("manifest:*"))).containsExactly("manifest:*", "aisle:*");
        assertThat(Verdict.of(snapshot("manifest:*")).headline()).contains("aisle:*");
    }
}
