package io.ticketing.app.console;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Says once where the events are that a console up to 0.6.0 has saved for "Keep on disk". */
final class SavedEventsNotice {
    private static final Logger LOG = LoggerFactory.getLogger(SavedEventsNotice.class);

    private SavedEventsNotice() {}

    /**
     * Returns the notice if the folder has such files and no console has taken it yet. An empty file beside the folder
     * remembers that, because the settings may be read-only or shared between machines. This method blocks.
     */
    static Optional<Problem> takeFor(Path folder) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.{rec,rec.1}")) {
            if (files.iterator().hasNext()) {
                Files.createFile(folder.resolveSibling("events.announced"));
                return Optional.of(AppProblem.of("events.saved", folder));
            }
        } catch (NoSuchFileException | FileAlreadyExistsException _) {
            // The user has never saved events, or knows already.
        } catch (IOException failed) {
            LOG.warn("The notice about the saved events in {} is left out.", folder, failed);
        }
        return Optional.empty();
    }
}
