package io.ticketing.app.cli;

import io.ticketing.app.names.NameLookup;
import io.ticketing.app.names.NameTable;
import io.ticketing.app.names.NamesFile;
import io.ticketing.app.settings.SettingsFile;
import io.ticketing.app.state.Target;
import io.ticketing.file.PathText;
import io.ticketing.problem.InvalidValue;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Loads the table that maps keys and addresses to application and host names, as the console has saved it for a server.
 * Commands make no DNS lookups, because those would delay their output.
 */
final class SavedNames {
    private SavedNames() {}

    /**
     * Returns the application and host names that can be read from the saved file. An invalid file does not stop the
     * command; its errors are passed to {@code warn}.
     */
    static NameLookup of(Target target, Consumer<String> warn) {
        return SettingsFile.ofCurrentUser()
                .flatMap(settings -> fileOf(target, settings))
                .map(file -> read(file, warn))
                .orElse(NameTable.EMPTY);
    }

    private static Optional<String> fileOf(Target target, SettingsFile settings) {
        try {
            return settings.namesFileOf(target);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static NameLookup read(String file, Consumer<String> warn) {
        try {
            NamesFile.Content content = new NamesFile(PathText.readPasted(file)).read();
            content.warnings().forEach(warning -> warn.accept(file + ": " + warning));
            return new NameTable(content.rows());
        } catch (InvalidValue | InvalidPathException wrong) {
            warn.accept("The table of names is ignored. " + file + ": " + wrong.getMessage());
            return NameTable.EMPTY;
        }
    }
}
