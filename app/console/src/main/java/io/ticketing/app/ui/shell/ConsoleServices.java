package io.ticketing.app.ui.shell;

import io.ticketing.app.archive.Archive;
import io.ticketing.app.audit.AuditFile;
import io.ticketing.app.export.Instants;
import io.ticketing.app.insight.Insights;
import io.ticketing.app.intent.Intent;
import io.ticketing.app.names.ServerNames;
import io.ticketing.app.past.PastRecordings;
import io.ticketing.app.settings.SettingsKeeper;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.Target;
import io.ticketing.app.threshold.Alarms;
import io.ticketing.app.ui.connect.ConnectViewModel;
import io.ticketing.app.ui.drill.DrillViewModel;
import io.ticketing.app.ui.kit.WindowClocks;
import io.ticketing.app.ui.recordings.PastViewModel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What a window of the console is given to work with.
 *
 * @param servers the saved servers, and the way to a connection
 * @param names who is behind the keys and addresses of what is shown
 * @param documents the folder for what is saved without asking where
 * @param intents carries out what an operator wants
 * @param worker filters and sorts the keys
 * @param fx brings a worker's result back to the JavaFX thread
 * @param owners chooses owners of acquires
 * @param drill the model of drills
 * @param insights what follows from the events
 * @param alarms which figures are too high
 * @param audit what operators did here
 * @param archive what is kept of events on disk
 * @param recordings the way to recordings, or the recording that the window shows
 */
public record ConsoleServices(
        SettingsKeeper settings,
        ConnectViewModel servers,
        ServerNames names,
        Path documents,
        Consumer<Intent> intents,
        WindowClocks clocks,
        Executor worker,
        Executor fx,
        LongSupplier owners,
        DrillViewModel drill,
        Insights insights,
        Alarms alarms,
        AuditFile audit,
        Archive archive,
        RecordingsPart recordings) {
    /** The same, whose requests go to the server that is shown when they are made, and to no other. */
    ConsoleServices asking(Supplier<Optional<Target>> shown) {
        return new ConsoleServices(
                settings,
                servers,
                names,
                documents,
                intent -> intents.accept(intent.to(shown.get())),
                clocks,
                worker,
                fx,
                owners,
                drill,
                insights,
                alarms,
                audit,
                archive,
                recordings);
    }

    /**
     * Writes the last hour, or the recording that is shown, in the background and in place of a file that is there. From any thread. Where it fails, as
     * with a server that keeps no past, {@code Problem.from} says why.
     */
    CompletableFuture<Void> saveLastHour(Path file) {
        return switch (recordings) {
            case RecordingsPart.OfPresent present ->
                PastRecordings.saveLastHour(
                        present.past().map(PastViewModel::live).orElse(ConsoleState.EMPTY), file);
            case RecordingsPart.OfPast past ->
                PastRecordings.copy(past.model().recorded().file(), file);
        };
    }

    /** Turns to a sandbox or to no server; a connection that was on its way is given up. */
    void switchServer(Intent intent) {
        servers.cancel();
        intents.accept(intent);
    }

    /** The moment that is shown. */
    Instants now() {
        long nanos = clocks.shownNanos();
        // Both of one reading: a replay jumps, and its wall clock follows only at the next tick.
        return new Instants(
                nanos,
                recordings instanceof RecordingsPart.OfPast past
                        ? past.model().recorded().wallMillis(nanos)
                        : recordings.wall().millis());
    }

    /** Whether a recording is shown, about which nothing can be done. */
    boolean isPast() {
        return recordings.isPast();
    }
}
