package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.console.views.keys.LiveKeys;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.analysis.HoldFacts;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.clients.HolderStates;
import io.ticketing.observer.ReportedKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies of the force-release dialog.
 *
 * @param server the server on which the locks were seen
 * @param owner the window that the dialog belongs to
 */
record ReleaseContext(
        Target server,
        KeysViewModel keys,
        NameLookup lookup,
        InsightSource insights,
        Consumer<Intent> intents,
        @Nullable Window owner) {
    /** Returns the same locks with their current state. Any thread may call this. */
    ReleaseList read(List<ListedLock> rows, LiveKeys now, HolderStates states) {
        return ReleaseList.of(rows.stream().map(row -> read(row, now)).toList(), states);
    }

    private ListedLock read(ListedLock row, LiveKeys now) {
        Optional<ReportedKey> state = now.state(row.lock().key());
        return row.at(state, factsOf(row.lock()), state.filter(now::isOurs).isPresent());
    }

    private Optional<HoldFacts> factsOf(SeenLock lock) {
        return Optional.ofNullable(insights.newest().holds().get(lock.key()))
                .filter(facts -> facts.fencingToken() == lock.fencingToken());
    }
}
