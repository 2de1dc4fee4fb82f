package io.ticketing.app.ui.details;

import io.ticketing.app.insight.InsightSnapshot;
import io.ticketing.app.insight.Insights;
import io.ticketing.app.insight.series.Series;
import io.ticketing.app.table.KeyStatus;
import io.ticketing.app.ui.events.EventsViewModel;
import io.ticketing.app.ui.keys.KeyRow;
import io.ticketing.app.ui.keys.KeysViewModel;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Follows the selected key: whether it still has a row or not, it stays selected, and its wait queue is asked for. On the
 * JavaFX thread.
 */
public final class DetailsViewModel {
    private final KeysViewModel keys;
    private final EventsViewModel events;
    private final Insights insights;

    /**
     * Details of whatever key is selected.
     *
     * @param watchQueues told whose wait queues are wanted from now on
     */
    public DetailsViewModel(
            KeysViewModel keys, EventsViewModel events, Consumer<Set<Key>> watchQueues, Insights insights) {
        this.insights = insights;
        this.keys = keys;
        this.events = events;
        keys.selectedKeyProperty().addListener((_, _, selected) -> {
            watchQueues.accept(selected == null ? Set.of() : Set.of(selected));
            insights.query(query -> query.selecting(Optional.ofNullable(selected)));
        });
    }

    /** The selected key at this instant, or empty when none is. */
    public Optional<KeyDetails> at(long nowNanos) {
        Key selected = keys.selectedKeyProperty().get();
        if (selected == null) {
            return Optional.empty();
        }
        return Optional.of(keys.row(selected)
                .map(row -> ofRow(row, nowNanos))
                .orElseGet(() -> new KeyDetails(selected, null, KeyStatus.RELEASED, events.lastOf(selected))));
    }

    /** Whether the keys are those of now. Otherwise nobody knows who waits. */
    boolean isLive() {
        return keys.state().link().isLive();
    }

    /** The address at which the holder was last known, if the server no longer knows it. */
    Optional<String> lastAddress(Key key, ObservedHolder holder) {
        return keys.state().inherited().lastAddress(key, holder);
    }

    /** The length of this key's queue over time; nothing while it is still being counted. */
    Series queueOf(Key key) {
        InsightSnapshot newest = insights.newest();
        return newest.query().selected().equals(Optional.of(key)) ? newest.queue() : Series.NONE;
    }

    private KeyDetails ofRow(KeyRow row, long nowNanos) {
        return new KeyDetails(row.key(), row.state(), row.status(nowNanos), events.lastOf(row.key()));
    }
}
