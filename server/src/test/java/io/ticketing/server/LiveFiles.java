package io.ticketing.server;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.util.FileUtils;

/**
 * Searches and deletes the data directory of a running server. The server creates and renames files there in the
 * background, which makes a plain walk or a recursive deletion fail now and then.
 */
public final class LiveFiles {
    private LiveFiles() {}

    /** Returns the files and directories at any depth whose names match this regular expression. */
    public static List<Path> find(Path directory, String names) {
        return await().pollDelay(Duration.ZERO)
                .ignoreException(UncheckedIOException.class)
                .until(() -> walk(directory, names), _ -> true);
    }

    private static List<Path> walk(Path directory, String names) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(file -> file.getFileName().toString().matches(names))
                    .toList();
        }
    }

    /**
     * Moves the directory aside and deletes it there, so that the server loses all its files at once. The server may then
     * create a new directory at the old path.
     */
    public static void delete(Path directory) throws IOException {
        Path moved = Files.move(directory, directory.resolveSibling(directory.getFileName() + "-deleted"));
        // The server can still write do-not-start.txt into the moved directory, through an open handle.
        await().pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> FileUtils.deleteFully(moved));
    }
}
