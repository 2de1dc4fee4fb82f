package io.ticketing.app.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Finds room for the libraries that JavaFX unpacks at its first start. It goes elsewhere by itself when the home folder cannot be
 * written, but fails when that is full. Packages bring the libraries unpacked.
 */
final class ToolkitCacheFolder {
    private static final String PLACE = "javafx.cachedir";
    private static final long NEEDED_BYTES = 32 << 20;

    private ToolkitCacheFolder() {}

    /** Before JavaFX starts. */
    static void find(Path home) {
        if (System.getProperty(PLACE) == null) {
            elsewhere(usableBytes(home)).ifPresent(place -> System.setProperty(PLACE, place.toString()));
        }
    }

    private static long usableBytes(Path home) {
        try {
            return Files.getFileStore(home).getUsableSpace();
        } catch (IOException unknown) {
            return Long.MAX_VALUE;
        }
    }

    /** A folder among the temporary ones, for this user's eyes alone, if that much is too little. */
    static Optional<Path> elsewhere(long usableBytes) {
        try {
            return usableBytes < NEEDED_BYTES
                    ? Optional.of(Files.createTempDirectory("ticketing-libraries"))
                    : Optional.empty();
        } catch (IOException fullToo) {
            return Optional.empty();
        }
    }
}
