package io.ticketing.app.console.shell;

import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.pages.connect.ConnectViewModel;
import io.ticketing.app.console.views.cluster.drills.DrillViewModel;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.audit.AuditFile;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.alarms.AlarmSource;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.recording.history.HistoryRecordings;
import io.ticketing.app.operations.recording.replay.RecordingCoverage;
import io.ticketing.app.operations.settings.SettingsStore;
import io.ticketing.app.operations.settings.names.ServerNames;
import io.ticketing.app.operations.state.ConsoleState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/**
 * The dependencies of a console window.
 *
 * @param servers manages the saved servers and connects to them
 * @param names the services that the displayed keys and addresses belong to
 * @param documents the directory for files that are saved without asking for a location
 * @param intents executes the operator's commands, such as connect or release
 * @param stopLocalCluster stops the cluster that this process has started, and disconnects from it
 * @param worker filters and sorts the keys
 * @param fx runs tasks on the JavaFX thread
 * @param owners generates the owner of each acquire request
 * @param drill the model of drills
 * @param source the statistics and findings derived from the events
 * @param alarms the alarms for exceeded thresholds
 * @param audit the log of what operators did
 * @param recordings access to recordings, or the recording that the window shows
 */
public record ConsoleServices(
        SettingsStore settings,
        ConnectViewModel servers,
        ServerNames names,
        Path documents,
        Consumer<Intent> intents,
        Runnable stopLocalCluster,
        WindowClocks clocks,
        Executor worker,
        Executor fx,
        LongSupplier owners,
        DrillViewModel drill,
        InsightSource source,
        AlarmSource alarms,
        AuditFile audit,
        WindowMode recordings) {
    /**
     * Returns a copy that binds each request to the server that is displayed when the request is made, so that it can
     * never go to another server.
     */
    ConsoleServices boundTo(Supplier<Optional<Target>> shown) {
        return new ConsoleServices(
                settings,
                servers,
                names,
                documents,
                intent -> intents.accept(intent.to(shown.get())),
                stopLocalCluster,
                clocks,
                worker,
                fx,
                owners,
                drill,
                source,
                alarms,
                audit,
                recordings);
    }

    /**
     * Saves the server's last hour, or the displayed recording, as a recording file in the background. An existing file
     * is overwritten. Any thread may call this method. If saving fails, for example because the server stores no
     * history, {@code Problem.from} extracts the reason.
     */
    CompletableFuture<Void> saveLastHour(Path file) {
        return switch (recordings) {
            case WindowMode.LiveMode mode ->
                mode.history()
                        .map(history -> history.saveLastHour(file))
                        .orElseGet(() -> HistoryRecordings.saveLastHour(ConsoleState.EMPTY, List.of(), file));
            case WindowMode.ReplayMode past ->
                HistoryRecordings.copy(past.model().recorded().file(), file);
        };
    }

    /** Is like {@link #saveLastHour}, but saves this period of the server's history, also while the window has gone back. */
    CompletableFuture<Void> savePeriod(RecordingCoverage.Period period, Path file) {
        return recordings.history().map(history -> history.save(period, file)).orElseGet(() -> saveLastHour(file));
    }

    /**
     * Cancels any connection attempt in progress, and then executes the given command, which starts a local server or
     * cluster or disconnects.
     */
    void switchServer(Intent intent) {
        servers.cancel();
        intents.accept(intent);
    }

    /** Returns the displayed time. */
    ClockMapping now() {
        long nanos = clocks.shownNanos();
        // Derive the monotonic and the wall-clock time from one reading, because after a replay jumps, its wall clock
        // catches up only at the next refresh.
        return new ClockMapping(
                nanos,
                recordings instanceof WindowMode.ReplayMode mode
                        ? mode.model().recorded().wallMillis(nanos)
                        : recordings.wall().millis());
    }

    /** Returns the time at which views show the locks. See {@link InsightSnapshot#seenAt}. */
    ClockMapping seen() {
        return at(source.newest()::seenAt);
    }

    /** Returns the time at which views show the statistics. See {@link InsightSnapshot#analysedAt}. */
    ClockMapping analysed() {
        return at(source.newest()::analysedAt);
    }

    private ClockMapping at(LongUnaryOperator shown) {
        ClockMapping now = now();
        long nanos = shown.applyAsLong(now.nowNanos());
        return new ClockMapping(nanos, now.wallMillisAt(nanos));
    }

    /** Returns the clocks of the views that show locks, whose displayed time is {@link #seen}. */
    WindowClocks seenClocks() {
        return new WindowClocks(() -> source.newest().seenAt(clocks.shownNanos()), clocks.pace());
    }

    /**
     * Returns whether the window shows a recording or an earlier state of the server, where no actions are possible.
     */
    boolean isReplay() {
        return recordings.isReplay();
    }
}
