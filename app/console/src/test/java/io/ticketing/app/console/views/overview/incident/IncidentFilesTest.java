package io.ticketing.app.console.views.overview.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.testing.FakeInsights;
import io.ticketing.app.console.views.cluster.drills.InjectedFaults;
import io.ticketing.app.console.views.overview.OverviewSnapshot;
import io.ticketing.app.console.views.overview.answers.Acknowledgements;
import io.ticketing.app.operations.action.audit.AuditFile;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.alarms.AlarmsSnapshot;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Store;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.HostPort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IncidentFilesTest {
    @TempDir
    private Path folder;

    private IncidentFiles.Saved save() throws Exception {
        try (Store store = Store.onCallingThread(() -> 0)) {
            store.dispatch(new Action.TargetChosen(Target.at(HostPort.DEFAULT), false));
            OverviewSnapshot snapshot = new OverviewSnapshot(
                    store.state(),
                    InsightSnapshot.NONE,
                    AlarmsSnapshot.NONE,
                    Diagnosis.NONE,
                    Acknowledgements.NONE,
                    InjectedFaults.NONE,
                    new ClockMapping(0, 0),
                    NameTable.EMPTY);
            return new IncidentFiles(
                            folder,
                            new FakeInsights(),
                            new AuditFile(folder.resolve("audit.jsonl")),
                            _ -> CompletableFuture.failedFuture(
                                    new ProblemException(Problem.verbatim("nobody listens"))))
                    .save(new Incident(snapshot, List.of(), Map.of()));
        }
    }

    @Test
    void withoutARecordingThePageIsSavedAndExplainsWhy() throws Exception {
        IncidentFiles.Saved saved = save();

        assertThat(saved.unrecorded()).isPresent();
        assertThat(Files.readString(saved.page()))
                .contains("The state of the locks is unknown", "No recording was saved: nobody listens")
                .doesNotContain(".rec");
    }

    @Test
    void aSecondPageOfTheSameMomentLeavesTheFirstAlone() throws Exception {
        Path first = Files.writeString(save().page(), "with notes");

        assertThat(save().page().toString()).endsWith("-2.html");
        assertThat(first).hasContent("with notes");
    }
}
