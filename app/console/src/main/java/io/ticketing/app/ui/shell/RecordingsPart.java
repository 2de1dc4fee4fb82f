package io.ticketing.app.ui.shell;

import io.ticketing.app.ui.recordings.PastViewModel;
import io.ticketing.app.ui.recordings.RecordingsViewModel;
import io.ticketing.app.ui.recordings.ReplayViewModel;
import java.time.InstantSource;
import java.util.Optional;

/** Determines whether a window shows live data or a recording, and gives it the matching models. */
public sealed interface RecordingsPart {
    /** The window shows live data. It can record that data and open recordings. */
    record OfPresent(RecordingsViewModel model, Optional<PastViewModel> past) implements RecordingsPart {}

    /** The window shows a recording. If {@code past} is present, the recording is the connected server's history. */
    record OfPast(ReplayViewModel model, Optional<PastViewModel> past) implements RecordingsPart {}

    /** Returns the model for navigating the server's history, or empty for a recording from a file. */
    Optional<PastViewModel> past();

    /** Returns the wall clock of the displayed time. */
    default InstantSource wall() {
        return switch (this) {
            case OfPresent _ -> InstantSource.system();
            case OfPast past -> past.model()::shownInstant;
        };
    }

    /** Returns whether the window shows a recording or history, where no actions are possible. */
    default boolean isPast() {
        return this instanceof OfPast;
    }
}
