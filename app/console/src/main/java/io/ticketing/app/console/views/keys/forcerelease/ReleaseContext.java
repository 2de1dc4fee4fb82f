package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.console.views.keys.LiveKeys;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.analysis.HoldFacts;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.observer.ObservedHolder;
import java.util.List;
import java.util.Optional;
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
        Target server,
        KeysViewModel keys,
        NameLookup lookup,
        InsightSource insights,
        Consumer<Intent> intents,
        @Nullable Window owner) {
    /**
     * Returns the locks with their holders' addresses, which a lock lacks if the operator has typed its token. Call this only on the JavaFX thread.
     */
    List<SeenLock> withHolders(List<SeenLock> locks) {
        LiveKeys now = keys.liveKeys();
        return locks.stream()
                .map(lock -> lock.holderIn(now.state(lock.key()))
                        .map(ObservedHolder::address)
                        .filter(address -> !address.isEmpty())
                        .map(address -> new SeenLock(lock.key(), lock.keys(), lock.fencingToken(), address))
                        .orElse(lock))
                .toList();
    }

    /** Returns what the analysis knows about a lock of the open dialog. Any thread may call this. */
    Optional<HoldFacts> factsOf(SeenLock lock) {
        return Optional.ofNullable(insights.newest().holds().get(lock.key()))
                .filter(facts -> facts.fencingToken() == lock.fencingToken());
    }
}
