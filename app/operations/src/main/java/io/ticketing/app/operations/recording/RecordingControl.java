package io.ticketing.app.operations.recording;

import java.nio.file.Path;

/** Starts and stops the console's recording, one at a time. Implementations are thread-safe and never block. */
public interface RecordingControl {
    /**
     * Starts a recording, and stops the current one if there is one.
     *
     * @param limitBytes the size limit for the file and its rotated predecessor together
     */
    void start(Path file, long limitBytes);

    /** Stops the current recording. */
    void stop();

    RecordingStatus status();
}
