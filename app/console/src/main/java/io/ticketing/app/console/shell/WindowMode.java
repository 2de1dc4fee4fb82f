package io.ticketing.app.console.shell;

import io.ticketing.app.console.pages.recordings.HistoryViewModel;
import io.ticketing.app.console.pages.recordings.RecordingsViewModel;
import io.ticketing.app.console.pages.recordings.ReplayViewModel;
import io.ticketing.app.console.pages.start.StartServices;
import io.ticketing.app.operations.analysis.free.FreeWatches;
import io.ticketing.app.operations.state.RequestEntry;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;

/** Determines whether a window shows live data or a recording, and gives it the matching models. */
public sealed interface WindowMode {
    /**
     * The window shows live data. It can record that data and open recordings.
     *
     * @param auditIds returns the id that a request of this window has in the audit file
     */
    record LiveMode(
            RecordingsViewModel model,
            Optional<HistoryViewModel> history,
            StartServices start,
            Function<RequestEntry, String> auditIds,
            FreeWatches watches)
            implements WindowMode {}

    /**
     * The window shows a recording. If {@code history} is present, the recording is a replay of the connected server's
     * stored history.
     */
    record ReplayMode(ReplayViewModel model, Optional<HistoryViewModel> history) implements WindowMode {}

    /** Returns the model for showing the server as it was at an earlier time, or empty for a recording from a file. */
    Optional<HistoryViewModel> history();

    /** Returns the wall clock of the displayed time. */
    default InstantSource wall() {
        return switch (this) {
            case LiveMode _ -> InstantSource.system();
            case ReplayMode mode -> mode.model()::shownInstant;
        };
    }

    /**
     * Returns whether the window shows a recording or an earlier state of the server, where no actions are possible.
     */
    default boolean isReplay() {
        return this instanceof ReplayMode;
    }
}
