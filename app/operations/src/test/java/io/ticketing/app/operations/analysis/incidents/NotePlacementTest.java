package io.ticketing.app.operations.analysis.incidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord.State;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.observer.proto.JournalEntry;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class NotePlacementTest {
    private static final ClockMapping NOW = new ClockMapping(7_000_000_000L, 1_800_000_000_000L);
    private static final String KEY = "payment:settle";

    private final TestJournal journal = new TestJournal(NOW);

    private IncidentList list(IncidentRecord... own) {
        return new IncidentLister()
                .list(journal.journal(), List.of(own), Diagnosis.NONE, DeclaredKeys.NONE, NOW.nowNanos());
    }

    private static List<String> notes(IncidentList list) {
        return list.incidents().stream()
                .map(row -> row.notes().stream().map(IncidentNote::text).collect(Collectors.joining(", ")))
                .toList();
    }

    @Test
    void eachOfTwoEqualIncidentsHasItsOwnNotesInTheOrderOfTime() {
        journal.incident(KEY, State.ENDED, -60, -50).note(-1, "the cause").note(-55, "on it");
        journal.incident(KEY, State.ENDED, -45, -30).note(-40, "again");

        assertThat(notes(list())).containsExactly("again", "on it, the cause");
    }

    @Test
    void aNoteFollowsItsIncidentToTheEntryThatReplacesIt() {
        journal.incident("cart:7", State.ENDED, -60, -50)
                .incident(KEY, State.ENDED, -59, -58)
                .note(-58, "on it");
        JournalEntry.Builder twin = journal.entries().get(1).toBuilder().setWrittenMillis(NOW.nowWallMillis());
        twin.getIncidentBuilder().setReplacedBy(journal.entries().getFirst().getId());

        assertThat(notes(IncidentLister.of(journal.journal().with(List.of(twin.build())), NOW.nowNanos())))
                .containsExactly("on it");
    }

    @Test
    void aNoteOnWhatAConsoleFoundItselfGoesToTheSameTroubleOfOtherReaders() {
        journal.note(journal.own(KEY, State.OPEN, -9, -8), -8, "on it");
        assertThat(notes(list(journal.own(KEY, State.OPEN, -8.9, 0)))).containsExactly("on it");
        assertThat(list().strayNotesSince(journal.nanos(-10))).hasSize(1);

        journal.incident("cart:7", State.OPEN, -7.9, 0).incident(KEY, State.OPEN, -9.1, 0);
        journal.incident(KEY, State.ENDED, -30, -11);
        assertThat(notes(list())).containsExactly("", "on it", "");
        assertThat(list().strayNotesSince(journal.nanos(-10))).isEmpty();
    }

    @Test
    void aNoteOfAConsoleThatArrivedLateFindsARecordThatHasNotBeenRenewedYet() {
        journal.watched(-60, 0).incident(KEY, State.OPEN, -9, -0.9);
        journal.note(journal.own(KEY, State.OPEN, -0.2, 0), 0, "on it");

        assertThat(notes(list())).containsExactly("on it");
    }

    @Test
    void theNoteOfAnIncidentThatTheListLeavesOutDoesNotMoveToAnotherWithItsKey() {
        journal.watched(-200, 0).incident(KEY, State.ENDED, -100, -90).note(-95, "on it");
        JournalEntry.Builder wider =
                TestJournal.entryOf(journal.own(KEY, State.OPEN, -120, 0), NOW, NOW.nowNanos()).toBuilder();
        wider.getIncidentBuilder().setSubject("invoice:*");
        IncidentList lastHour = IncidentLister.of(journal.journal().with(List.of(wider.build())), NOW.nowNanos())
                .since(journal.nanos(-60));

        assertThat(notes(lastHour.withOpen(List.of(lastHour.open().getFirst().incident()))))
                .containsExactly("");
    }

    @Test
    void aMonitorsOwnRecordOfAnOpenIncidentHasTheNotesToo() {
        journal.watched(-60, 0).incident(KEY, State.OPEN, -9, 0).note(-8, "on it");

        assertThat(notes(list().withOpen(List.of(journal.own(KEY, State.OPEN, -9, 0)))))
                .containsExactly("on it");
    }
}
