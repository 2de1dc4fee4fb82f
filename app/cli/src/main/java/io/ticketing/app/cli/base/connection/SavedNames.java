package io.ticketing.app.cli.base.connection;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.NamesFile;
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
public final class SavedNames {
    private SavedNames() {}

    /**
     * Returns the application and host names that can be read from the saved file. An invalid file does not stop the
     * command; its errors are passed to {@code warn}.
     */
    public static NameLookup of(Target target, Consumer<String> warn) {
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
