package io.ticketing.app.console;

import io.ticketing.app.console.fx.FxBridge;
import io.ticketing.app.console.fx.SteppedBridge;
import io.ticketing.app.console.fx.Ticker;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.pages.connect.ConnectViewModel;
import io.ticketing.app.console.pages.recordings.ComparisonViewModel;
import io.ticketing.app.console.pages.recordings.HistoryViewModel;
import io.ticketing.app.console.pages.recordings.ReplayViewModel;
import io.ticketing.app.console.shell.ConsoleServices;
import io.ticketing.app.console.shell.ConsoleWindow;
import io.ticketing.app.console.shell.WindowMode;
import io.ticketing.app.console.views.cluster.drills.DrillViewModel;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.audit.AuditFile;
import io.ticketing.app.operations.recording.replay.Replay;
import io.ticketing.app.operations.settings.SettingsStore;
import io.ticketing.app.operations.settings.names.ServerNames;
import io.ticketing.app.operations.state.Action;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import javafx.stage.Stage;

/**
 * Opens each recording in its own console window, whose state comes from the recording instead of a server.
 *
 * @param worker sorts and filters the displayed data
 * @param reader reads files, one task at a time
 * @param nanoTime the real clock, as opposed to the recording's clock
 */
record ReplayWindowFactory(
        SettingsStore settings,
        Executor worker,
        Executor reader,
        LongSupplier nanoTime,
        ConsoleEnvironment environment,
        AuditFile audit,
        ConnectViewModel servers) {
    /**
     * Opens a window for the replay, and closes the replay when that window is closed. Call it on the JavaFX thread.
     */
    void open(Replay replay) {
        ComparisonViewModel comparison = comparisonOf(replay);
        ConsoleWindow window = window(replay, comparison, Optional.empty());
        replay.incident().ifPresent(window::show);
        Stage stage = new Stage();
        ConsoleStage.setUp(
                stage, String.valueOf(replay.metadata().file().getFileName()), window, new Ticker(replay::nowNanos));
        stage.setOnHidden(_ -> {
            comparison.close();
            replay.close();
        });
        stage.show();
        window.shownIn(stage);
        replay.start(new SteppedBridge(replay.store(), window::accept)::show);
    }

    ComparisonViewModel comparisonOf(Replay replay) {
        return new ComparisonViewModel(replay.metadata().file(), reader, FxBridge::later);
    }

    ConsoleWindow window(Replay replay, ComparisonViewModel comparison, Optional<HistoryViewModel> history) {
        return new ConsoleWindow(new ConsoleServices(
                settings,
                servers,
                new ServerNames(environment.hostNames().get()),
                environment.documents(),
                intent -> execute(intent, replay),
                () -> {},
                new WindowClocks(replay::nowNanos, nanoTime),
                worker,
                FxBridge::later,
                () -> 0,
                new DrillViewModel(environment.drills(), Optional.empty(), worker, FxBridge::later),
                replay.insights(),
                replay.alarms(),
                audit,
                new WindowMode.ReplayMode(new ReplayViewModel(replay, replay.metadata(), comparison), history)));
    }

    /**
     * Executes a user's command only if it merely changes what is displayed. Other commands are ignored, because a
     * replay has no server to send requests to.
     */
    private static void execute(Intent intent, Replay replay) {
        if (intent instanceof Intent.AcknowledgeDivergences) {
            replay.dispatch(new Action.DivergencesAcknowledged());
        } else if (intent instanceof Intent.ShowReplica(var node)) {
            replay.dispatch(new Action.ReplicaChosen(node));
        } else if (intent instanceof Intent.WatchQueues(var keys)) {
            replay.watchQueues(keys);
        }
    }
}
