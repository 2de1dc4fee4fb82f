package io.ticketing.app.console.views.overview.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.testing.FakeInsights;
import io.ticketing.app.console.views.cluster.drills.InjectedFaults;
import io.ticketing.app.console.views.overview.OverviewSnapshot;
import io.ticketing.app.console.views.overview.answers.Acknowledgements;
import io.ticketing.app.operations.action.audit.AuditFile;
import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.alarms.AlarmsSnapshot;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.recording.replay.RecordingCoverage;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.proto.IncidentEntry;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.HostPort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IncidentFilesTest {
    @TempDir
    private Path folder;

    private IncidentFiles.Saved save() throws Exception {
        return save(InsightSnapshot.NONE);
    }

    private IncidentFiles.Saved save(InsightSnapshot insight) throws Exception {
        try (Store store = Store.onCallingThread(() -> 0)) {
            store.dispatch(new Action.TargetChosen(Target.at(HostPort.DEFAULT), false));
            OverviewSnapshot snapshot = new OverviewSnapshot(
                    store.state(),
                    insight,
                    AlarmsSnapshot.NONE,
                    insight.diagnosis(),
                    Acknowledgements.NONE,
                    Optional.empty(),
                    InjectedFaults.NONE,
                    new ClockMapping(0, 0),
                    NameTable.EMPTY);
            return new IncidentFiles(
                            folder,
                            new FakeInsights(),
                            new AuditFile(folder.resolve("audit.jsonl")),
                            () -> NameTable.EMPTY,
                            _ -> CompletableFuture.failedFuture(
                                    new ProblemException(Problem.verbatim("nobody listens"))))
                    .save(new Incident(snapshot, List.of(), Map.of()));
        }
    }

    @Test
    void withoutARecordingThePageIsSavedAndExplainsWhy() throws Exception {
        IncidentFiles.Saved saved = save();

        assertThat(saved.recording().sentences()).containsExactly("No recording was saved: nobody listens");
        assertThat(Files.readString(saved.page()))
                .contains("The state of the locks is unknown", "No recording was saved: nobody listens")
                .doesNotContain(".rec");
    }

    @Test
    void aDiagnosisThatHasStoppedDoesNotClaimThatThereAreNoAlarms() throws Exception {
        assertThat(Files.readString(save(InsightSnapshot.STOPPED).page()))
                .contains("There is no diagnosis.")
                .containsPattern("thresholds</h2>\\s*<p>Not available, because of an internal error");
    }

    @Test
    void chartsWithoutDataSayWhyInsteadOfDrawingAxes() throws Exception {
        assertThat(Files.readString(save(InsightSnapshot.STOPPED).page())).contains(">Not available</text>");
        assertThat(Files.readString(save().page())).contains(">No data yet</text>");
    }

    @Test
    void thePageListsTheIncidentsOfTheJournal() throws Exception {
        JournalEntry ended = JournalEntry.newBuilder()
                .setId("1")
                .setWrittenMillis(500_000)
                .setIncident(IncidentEntry.newBuilder()
                        .setSubject("stock:<b>")
                        .setTeam("Warehouse")
                        .setSinceMillis(100_000)
                        .setLastMillis(200_000)
                        .setEndedMillis(500_000))
                .build();
        Analysis analysis = new Analysis(new AnalysisRequest(), _ -> 0);
        analysis.accept(
                ConsoleState.EMPTY.withJournal(Journal.of(new ClockMapping(0, 600_000), List.of(ended))),
                Changes.NONE,
                0);
        analysis.refresh(0);

        assertThat(Files.readString(save(analysis.insight()).page()))
                .contains("Incidents and force releases", "stock:&lt;b&gt;", "Warehouse");
    }

    @Test
    void aSecondPageOfTheSameMomentLeavesTheFirstAlone() throws Exception {
        Path first = Files.writeString(save().page(), "with notes");

        assertThat(save().page().toString()).endsWith("-2.html");
        assertThat(first).hasContent("with notes");
    }

    @Test
    void aRecordingNamesEachPartOfThePagesPeriodThatItLacks() {
        RecordingCoverage coverage = new RecordingCoverage(
                60_000,
                600_000,
                List.of(
                        new RecordingCoverage.Period(60_000, 90_000),
                        new RecordingCoverage.Period(200_000, 200_300),
                        new RecordingCoverage.Period(300_000, 400_000)),
                List.of(new RecordingCoverage.Period(350_000, 399_900)),
                7);

        assertThat(new IncidentRecording.Written("a.rec", coverage, new RecordingCoverage.Period(0, 600_000))
                        .sentences())
                .satisfiesExactly(
                        covers -> assertThat(covers).isEqualTo("The recording covers " + period(60_000, 600_000) + "."),
                        events -> assertThat(events)
                                .startsWith("For " + period(350_000, 399_900) + " it has only the events"),
                        lacks -> assertThat(lacks)
                                .startsWith("It lacks " + period(0, 90_000) + ", " + period(300_000, 350_000)
                                        + ", because"),
                        missed -> assertThat(missed).isEqualTo("It lacks 7 skipped events."));
    }

    private static String period(long fromMillis, long toMillis) {
        return Formats.clockTime(fromMillis) + " to " + Formats.clockTime(toMillis);
    }

    @Test
    void thePageTellsWhoReleasedWhatAndWhy() throws Exception {
        Files.writeString(folder.resolve("audit.jsonl"), """
                {"id":"1","stage":"OUTCOME","time":"1969-12-31T23:59:00Z","operator":"ann","node":"%s",\
                "action":"force release","key":"ledger","tokenSeen":"4711","holder":"10.0.3.7:4000",\
                "tokenAfter":"4712","reason":"it hangs","outcome":"released"}
                """.formatted(HostPort.DEFAULT));

        assertThat(Files.readString(save().page()))
                .contains(">ann<", ">ledger<", ">4711<", ">10.0.3.7:4000<", ">4712<", ">it hangs<", ">released<");
    }
}
