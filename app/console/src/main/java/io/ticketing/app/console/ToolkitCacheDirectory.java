package io.ticketing.app.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Chooses another directory for the native libraries that JavaFX unpacks on its first start, if the home directory is
 * nearly full. JavaFX falls back by itself when the home directory is not writable, but fails when it is full. The
 * installable packages ship the libraries already unpacked.
 */
final class ToolkitCacheDirectory {
    private static final String CACHE_DIR_PROPERTY = "javafx.cachedir";
    private static final long NEEDED_BYTES = 32 << 20;

    private ToolkitCacheDirectory() {}

    /** Sets the cache directory if necessary. Call it before JavaFX starts. */
    static void configure(Path home) {
        if (System.getProperty(CACHE_DIR_PROPERTY) == null) {
            fallbackDirectory(usableBytes(home))
                    .ifPresent(place -> System.setProperty(CACHE_DIR_PROPERTY, place.toString()));
        }
    }

    private static long usableBytes(Path home) {
        try {
            return Files.getFileStore(home).getUsableSpace();
        } catch (IOException unknown) {
            return Long.MAX_VALUE;
        }
    }

    /**
     * Creates a temporary directory that only this user can read, if {@code usableBytes} is too little for the
     * libraries.
     */
    static Optional<Path> fallbackDirectory(long usableBytes) {
        try {
            return usableBytes < NEEDED_BYTES
                    ? Optional.of(Files.createTempDirectory("ticketing-libraries"))
                    : Optional.empty();
        } catch (IOException fullToo) {
            return Optional.empty();
        }
    }
}
