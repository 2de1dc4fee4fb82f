package io.ticketing.app.recording;

import java.nio.file.Path;

/** Records what the console sees, one file at a time. Safe for any thread; every call returns at once. */
public interface Recorders {
    /**
     * Begins a recording, in place of one that runs.
     *
     * @param limitBytes of the file and the one before it together
     */
    void start(Path file, long limitBytes);

    /** Ends the recording that runs. */
    void stop();

    /** How it stands. */
    RecordingStatus status();
}
