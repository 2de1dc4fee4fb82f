package io.ticketing.app.ui.forcerelease;

import io.ticketing.app.intent.Intent;
import io.ticketing.app.names.NameLookup;
import io.ticketing.app.state.Target;
import io.ticketing.app.ui.keys.KeysViewModel;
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
