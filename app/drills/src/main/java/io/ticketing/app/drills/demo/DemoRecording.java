package io.ticketing.app.drills.demo;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Provides the bundled recording that the demo {@code replicas-differ} replays. Real nodes differ only after a bug or
 * damaged memory, so the recording comes from a simulation in the tests, in which one node reports wrong checksums.
 * {@code DemoRecordingTest} writes the file.
 */
public final class DemoRecording {
    private DemoRecording() {}

    /** Copies the recording to a new file in the system's folder for temporary files, and leaves it there for the user. */
    public static Path copyToTemporaryFile() throws IOException {
        Path file = Files.createTempFile("generated-replicas-differ-", ".rec");
        try (InputStream bytes =
                Objects.requireNonNull(DemoRecording.class.getResourceAsStream("replicas-differ.rec"))) {
            Files.write(file, bytes.readAllBytes());
        }
        return file;
    }
}
