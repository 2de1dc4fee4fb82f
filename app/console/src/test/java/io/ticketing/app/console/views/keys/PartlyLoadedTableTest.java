package io.ticketing.app.console.views.keys;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.ExportListener;
import io.ticketing.app.operations.output.export.ExportOutcome;
import io.ticketing.app.operations.output.export.Exporter;
import io.ticketing.app.operations.output.export.TableFormat;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.Steps;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.SnapshotProgress;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the time between the first part of a large snapshot and its last. */
class PartlyLoadedTableTest {
    private static final Target TARGET = Target.at(new HostPort("10.0.3.1", 5225));
    private static final ReportedKey FIRST = held("b", 1, 2_000 * SECOND);
    private static final ReportedKey LATER = held("a", 2, 2_000 * SECOND);

    private long now = 1_000 * SECOND;
    private final Steps steps = new Steps(() -> now);
    private final KeysViewModel model =
            new KeysViewModel(WindowClocks.live(() -> now), NameTable.EMPTY, Runnable::run, Runnable::run);

    @BeforeEach
    void receiveTheFirstPart() {
        apply(new Action.TargetChosen(TARGET, false));
        receive(new Signal.Connected(
                TARGET.observer(), Welcome.newBuilder().setServerId("s").build()));
        apply(new Action.KeysArriving(TARGET, TARGET.observer(), new SnapshotProgress(List.of(FIRST), 1, 2)));
    }

    @Test
    void theFirstKeysAreShownAtOnceAndTheSnapshotReplacesThem() {
        assertThat(model.shown()).extracting(KeyRow::state).containsExactly(FIRST);
        assertThat(model.isPartial()).isTrue();

        receive(new Signal.Snapshot(List.of(FIRST, LATER), 2, now));

        assertThat(model.shown()).extracting(KeyRow::state).containsExactly(LATER, FIRST);
        assertThat(model.isPartial()).isFalse();
        assertThat(model.liveKeys().states()).hasSize(2);
        assertThat(steps.state().nodes().arriving()).isEmpty();
    }

    @Test
    void findingsAndForceReleaseSeeNoneOfTheFirstKeys() {
        model.markAll();

        assertThat(steps.changes()).isEqualTo(Changes.NONE);
        assertThat(steps.state().link().isLive()).isFalse();
        assertThat(model.liveKeys().states()).isEmpty();
        assertThat(model.marked().states()).isEmpty();
    }

    @Test
    void anExportFailsEvenAfterTheConnectionWasLost(@TempDir Path directory) {
        receive(new Signal.Lost(TARGET.observer(), Problem.of("closed.server"), now));
        Path file = directory.resolve("keys.csv");

        ExportOutcome outcome = new Exporter(ZoneOffset.UTC)
                .write(model.sheet(new ClockMapping(now, 0)), TableFormat.CSV, file, ExportListener.SILENT);

        assertThat(outcome).isEqualTo(new ExportOutcome.Failed(file, AppProblem.of("keys.loading")));
        assertThat(file).doesNotExist();
    }

    @Test
    void aCompleteTableIsNotReplacedByTheFirstKeysOfTheNextConnection() {
        receive(new Signal.Snapshot(List.of(FIRST, LATER), 2, now));
        receive(new Signal.Lost(TARGET.observer(), Problem.of("closed.server"), now));
        receive(new Signal.Connecting(TARGET.observer(), 1));
        receive(new Signal.Connected(
                TARGET.observer(), Welcome.newBuilder().setServerId("s").build()));
        apply(new Action.KeysArriving(TARGET, TARGET.observer(), new SnapshotProgress(List.of(FIRST), 1, 2)));

        assertThat(steps.state().nodes().arriving()).isPresent();
        assertThat(model.shown()).hasSize(2);
        assertThat(model.isPartial()).isFalse();
    }

    private void receive(Signal signal) {
        apply(new Action.Observed(TARGET, signal));
    }

    private void apply(Action action) {
        now += SECOND;
        steps.reduce(action);
        Changes changes = steps.changes();
        model.accept(new Frame(
                steps.state(),
                changes.replaceAll(),
                changes.newServer(),
                changes.keys(),
                Map.of(),
                List.of(),
                0,
                Optional.empty(),
                List.of(),
                List.of()));
    }
}
