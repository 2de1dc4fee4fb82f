package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.names.NameLookup;
import java.util.function.Consumer;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies of a force-release dialog.
 *
 * @param server the server on which the locks were seen
 * @param owner the window that the dialog belongs to
 */
record ReleaseContext(
        Target server, KeysViewModel keys, NameLookup lookup, Consumer<Intent> intents, @Nullable Window owner) {}
