package io.ticketing.app.console.views.keys.details;

import io.ticketing.app.console.views.events.EventsViewModel;
import io.ticketing.app.console.views.keys.KeyRow;
import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.KeyFacts;
import io.ticketing.app.operations.analysis.Statistic;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.columns.KeyStatus;
import io.ticketing.app.operations.state.Grace;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Follows the selected key and requests its wait queue. The key stays selected even if it is no longer in the key
 * table. Use this class only on the JavaFX thread.
 */
public final class DetailsViewModel {
    private final KeysViewModel keys;
    private final EventsViewModel events;
    private final InsightSource source;

    /**
     * Creates the model.
     *
     * @param watchQueues receives the keys whose wait queues are needed, whenever the selection changes
     */
    public DetailsViewModel(
            KeysViewModel keys, EventsViewModel events, Consumer<Set<Key>> watchQueues, InsightSource source) {
        this.source = source;
        this.keys = keys;
        this.events = events;
        keys.selectedKeyProperty().addListener((_, _, selected) -> {
            watchQueues.accept(selected == null ? Set.of() : Set.of(selected));
            source.query(query -> query.withSelected(Optional.ofNullable(selected)));
        });
    }

    boolean isOpened() {
        return keys.openedProperty().get();
    }

    void onSelection(Runnable action) {
        keys.selectedKeyProperty().subscribe(action);
    }

    /** Returns the details of the selected key at the given time, or empty if no key is selected. */
    public Optional<KeyDetails> at(long nowNanos) {
        Key selected = keys.selectedKeyProperty().get();
        if (selected == null) {
            return Optional.empty();
        }
        return Optional.of(keys.row(selected)
                .map(row -> detailsOf(row, nowNanos))
                .orElseGet(() -> new KeyDetails(selected, null, KeyStatus.RELEASED, events.lastOf(selected))));
    }

    /**
     * Returns whether the console is receiving current data about the keys. If it is not, the current waiters are
     * unknown.
     */
    boolean isLive() {
        return keys.state().link().isLive();
    }

    /** Returns whether lease ends and the order of waiters are a relay's estimates. */
    boolean isRelay() {
        return keys.state().nodes().isRelay();
    }

    boolean isInGrace() {
        return Grace.of(keys.state().nodes()).isPresent();
    }

    boolean isLowerBound(Key key, ObservedWaiter waiter) {
        return keys.state().undated().isLowerBound(List.of(key), waiter.queuedNanos());
    }

    boolean isOurs(Key key, ObservedHolder holder) {
        return keys.state().holds(key, holder.fencingToken());
    }

    /** Returns the length of the key's queue over time. The series is empty until it has been computed for this key. */
    Series queueOf(Key key) {
        InsightSnapshot newest = source.newest();
        return newest.query().selected().equals(Optional.of(key)) ? newest.queue() : Series.NONE;
    }

    /** Returns what the account knows about the key, or empty until that has been computed for this key. */
    Optional<KeyFacts> factsOf(Key key) {
        InsightSnapshot newest = source.newest();
        return newest.query()
                .selected()
                .filter(key::equals)
                .filter(_ -> !newest.missing().contains(Statistic.KEY_FACTS))
                .map(_ -> newest.selected());
    }

    /** Returns whether a key that the table lacks is known to have been free at the last update. */
    boolean areAllKeysKnown() {
        return keys.areAllKeysKnown();
    }

    private KeyDetails detailsOf(KeyRow row, long nowNanos) {
        return new KeyDetails(row.key(), row.state(), row.status(nowNanos), events.lastOf(row.key()));
    }
}
