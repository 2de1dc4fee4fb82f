package io.ticketing.app.ui.shell;

import io.ticketing.app.ui.recordings.PastViewModel;
import io.ticketing.app.ui.recordings.RecordingsViewModel;
import io.ticketing.app.ui.recordings.ReplayViewModel;
import java.time.InstantSource;
import java.util.Optional;

/** What recordings are to a window. */
public sealed interface RecordingsPart {
    /** It shows the present, which can be recorded, and opens what was. */
    record OfPresent(RecordingsViewModel model, Optional<PastViewModel> past) implements RecordingsPart {}

    /** It shows a moment of a recording, which with {@code past} is the past of the server that is connected. */
    record OfPast(ReplayViewModel model, Optional<PastViewModel> past) implements RecordingsPart {}

    /** The way through the past of the server; empty for a recording from a file. */
    Optional<PastViewModel> past();

    /** The wall clock of the time that is shown. */
    default InstantSource wall() {
        return switch (this) {
            case OfPresent _ -> InstantSource.system();
            case OfPast past -> past.model()::shownInstant;
        };
    }

    /** Whether nothing can be done about what is shown. */
    default boolean isPast() {
        return this instanceof OfPast;
    }
}
