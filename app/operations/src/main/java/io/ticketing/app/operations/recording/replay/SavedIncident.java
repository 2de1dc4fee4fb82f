package io.ticketing.app.operations.recording.replay;

import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.recording.proto.IncidentNotes;
import java.util.Optional;

/**
 * What a recording tells about the moment at which it was saved as an incident. Instances are immutable.
 *
 * @param atNanos that moment, by the recording's clock
 * @param notes empty for an incident that an earlier version has saved
 */
public record SavedIncident(long atNanos, Optional<IncidentNotes> notes) {

    /** The start of the names of an incident's files. */
    public static final String FILE_PREFIX = "incident-";

    /** Returns the incident that this recording was saved as, if it was. */
    public static Optional<SavedIncident> in(Recording recording) {
        Optional<IncidentNotes> notes = recording.notes();
        if (notes.isEmpty() && !String.valueOf(recording.path().getFileName()).startsWith(FILE_PREFIX)) {
            return Optional.empty();
        }
        long atNanos =
                notes.map(known -> recording.nanos(known.getWallMillis())).orElse(Long.MAX_VALUE);
        return Optional.of(new SavedIncident(Math.clamp(atNanos, recording.startNanos(), recording.endNanos()), notes));
    }

    /** Returns the table of names that the sender used. */
    public NameTable names() {
        return notes.map(known -> NameTable.ofYaml(known.getNamesYaml())).orElse(NameTable.EMPTY);
    }
}
