package io.ticketing.app.console.views.cluster.drills;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.results.DrillRecord;
import io.ticketing.app.drills.results.DrillResults;
import io.ticketing.app.drills.run.DrillOutcome;
import io.ticketing.app.drills.run.DrillPhase;
import io.ticketing.app.drills.run.DrillProgress;
import io.ticketing.app.drills.run.DrillStep;
import io.ticketing.app.drills.run.DrillStories;
import io.ticketing.app.drills.run.FakeDrills;
import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Steps;
import io.ticketing.problem.Problem;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrillViewModelTest {
    private final Steps steps = new Steps(() -> 0);
    private final FakeDrills drills = new FakeDrills();
    private final DrillViewModel model = new DrillViewModel(drills, Optional.empty(), Runnable::run, Runnable::run);

    @TempDir
    private Path folder;

    @BeforeEach
    void connect() {
        connect(Safeguards.NONE);
        type(Fault.BY_HAND, "");
    }

    private void connect(Safeguards safeguards) {
        steps.reduce(new Action.TargetChosen(ClusterObservations.cluster().with(safeguards), false));
        model.accept(steps.state());
    }

    private void type(Fault fault, String name) {
        model.type(new DrillForm(fault, "16", "8", "8", name));
    }

    @Test
    void aResultOfAnotherProcessJoinsTheListOfAnOpenConsole() {
        DrillRecord own = DrillStories.storedRecord(2, 0, 900);
        // The later result comes first, although the clock was set back in between.
        DrillRecord theirs = DrillStories.storedRecord(1, 0, 800);
        DrillResults command = new DrillResults();
        List.of(command, drills.results()).forEach(each -> each.keepBeside(folder.resolve("settings.json")));
        drills.results().add(own);
        model.refreshResults(0);

        command.add(theirs);
        model.refreshResults(1);
        assertThat(model.results()).containsExactly(own);
        model.refreshResults(TimeUnit.SECONDS.toNanos(2));
        assertThat(model.results()).containsExactly(theirs, own);
    }

    @Test
    void oneDrillAtATimeRunsOnTheConnectedCluster() {
        model.start();
        model.start();
        assertThat(drills.requests)
                .extracting(request -> request.cluster().observers())
                .containsExactly(ClusterObservations.cluster().observers());
    }

    @ParameterizedTest
    @CsvSource({
        "0, 8, 8, Enter 1 to 512 workers",
        "many, 8, 8, Enter 1 to 512 workers",
        "513, 8, 8, Enter 1 to 512 workers",
        "16, 0, 8, Enter 1 to 1024 keys",
        "16, 8, 301, Enter a duration",
        "16, 8, '', Enter a duration"
    })
    void anInvalidFormIsReportedAndStartsNoDrill(String workers, String keys, String seconds, String problem) {
        model.type(new DrillForm(Fault.TRANSFER, workers, keys, seconds, ""));
        model.start();
        assertThat(model.problem()).get().asString().startsWith(problem);
        assertThat(drills.requests).isEmpty();
    }

    @Test
    void aRealClusterOffersOnlyAHandoverAndAManualDrill() {
        assertThat(model.faults()).containsExactly(Fault.TRANSFER, Fault.BY_HAND);
        assertThat(model.lab()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false, '', 0", "false, prod, 0", "false, prod-eu, 1", "true, prod-eu, 0"})
    void productionRequiresTypingItsNameAndReadOnlyAllowsNoDrill(boolean readOnly, String typed, int started) {
        connect(new Safeguards(true, readOnly));
        type(Fault.TRANSFER, typed);
        model.start();
        assertThat(drills.requests).hasSize(started);
    }

    @Test
    void aManualStepNamesTheNodeAndIsConfirmedOnlyOnce() {
        model.start();
        drills.listener().onPrompt(Optional.of(new DrillStep(DrillStep.Kind.STOP, 2)));
        assertThat(model.statusText()).contains("stop n2 (10.0.3.3:5225) now");
        model.confirmStep();
        model.confirmStep();
        assertThat(drills.confirmations()).isEqualTo(1);
    }

    @Test
    void leavingTheClusterStopsItsDrillAndIgnoresLateResults() {
        model.start();
        model.accept(ConsoleState.EMPTY);
        assertThat(drills.stops()).isEqualTo(1);
        drills.listener().onEnd(new DrillOutcome.Stopped());
        drills.listener().onProgress(new DrillProgress(DrillPhase.LOAD, 1, Optional.empty(), List.of()));
        assertThat(model.statusText()).isEqualTo("The drill was cancelled.");
    }

    @Test
    void aDrillThatCouldNotRunShowsTheReasonAndAnotherMayStart() {
        model.start();
        drills.listener().onEnd(new DrillOutcome.Failed(Problem.verbatim("Nobody leads.")));
        assertThat(model.statusText()).endsWith("Nobody leads.");
        model.start();
        assertThat(drills.requests).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"HTML, <!doctype html>, >1.012 s<", "JSON, {, 1012", "XML, <?xml, '1,012 ms'"})
    void aResultIsSavedInEachFormat(ReportFormat format, String beginning, String outage) {
        Path file = folder.resolve("drill");
        model.save(DrillStories.storedRecord(1, DrillStories.withoutViolations()), format, file);
        assertThat(file).content().startsWith(beginning).contains(outage);
        assertThat(model.statusText()).contains(file.toString());
    }

    @Test
    void anUnwritableFileIsReported() {
        model.save(
                DrillStories.storedRecord(1, DrillStories.withoutViolations()),
                ReportFormat.HTML,
                folder.resolve("missing/drill.html"));
        assertThat(model.statusText()).startsWith("Could not save to").contains("missing");
    }
}
