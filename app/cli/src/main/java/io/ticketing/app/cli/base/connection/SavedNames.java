package io.ticketing.app.cli.base.connection;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.names.OwnNames;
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
    public static OwnNames of(Target target, Consumer<String> warn) {
        return SettingsFile.ofCurrentUser()
                .map(settings -> settings.readNames(target, warn))
                .orElse(OwnNames.NONE);
    }
}
