package io.ticketing.app.console.pages.recordings;

import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.operations.recording.RecordingDefect;
import io.ticketing.app.operations.recording.compare.Comparison;
import io.ticketing.app.operations.recording.compare.KeyPair;
import io.ticketing.app.operations.recording.compare.RecordingTotals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/**
 * Compares the displayed recording with another one. It holds the statistics over the full length of both, and the keys
 * of both at the same offset from their starts as the displayed time. Use this class only on the JavaFX thread.
 */
public final class ComparisonViewModel implements AutoCloseable {
    private static final long NOTHING_SHOWN = -1;

    private final Path first;
    private final Executor worker;
    private final Executor fx;
    private final ReadOnlyObjectWrapper<OpeningStatus> opening =
            new ReadOnlyObjectWrapper<>(new OpeningStatus.Nothing());
    private final ObservableList<ComparisonRow> statistics = FXCollections.observableArrayList();
    private final ObservableList<KeyPair> keys = FXCollections.observableArrayList();
    private Optional<Comparison> comparison = Optional.empty();
    private long shownOffsetNanos = NOTHING_SHOWN;
    private boolean isLoadingKeys;
    private boolean isClosed;

    /**
     * Creates the model without a second recording.
     *
     * @param first the displayed recording
     * @param worker reads files, one task at a time
     * @param fx runs tasks on the JavaFX thread
     */
    public ComparisonViewModel(Path first, Executor worker, Executor fx) {
        this.first = first;
        this.worker = worker;
        this.fx = fx;
    }

    /** Returns the status of opening the second file. */
    ReadOnlyObjectProperty<OpeningStatus> openingProperty() {
        return opening.getReadOnlyProperty();
    }

    /** Returns the totals of the displayed recording and of the second one, once both have been read. */
    Optional<List<RecordingTotals>> totals() {
        return comparison.map(both -> List.of(both.first(), both.second()));
    }

    /** Returns the defects found in the second recording. */
    List<RecordingDefect> flawsOfOther() {
        return comparison.map(Comparison::defectsOfSecond).orElse(List.of());
    }

    /** Returns the statistics over the full length: first the total, then each key, ordered by how much it differs. */
    ObservableList<ComparisonRow> statistics() {
        return statistics;
    }

    /** Returns the keys at the displayed time, sorted by name. */
    ObservableList<KeyPair> keys() {
        return keys;
    }

    /**
     * Compares with the given file. If it cannot be read, the current comparison stays and {@link #openingProperty}
     * gives the reason.
     */
    void compareWith(Path second) {
        opening.set(new OpeningStatus.Reading(second));
        worker.execute(() -> {
            try {
                Comparison opened = Comparison.open(first, second);
                fx.execute(() -> take(opened, second));
            } catch (IOException unreadable) {
                fx.execute(() -> opening.set(OpeningStatus.failed(second, unreadable)));
            }
        });
    }

    private void take(Comparison opened, Path second) {
        comparison.ifPresent(this::closeSoon);
        if (isClosed) {
            closeSoon(opened);
            return;
        }
        comparison = Optional.of(opened);
        statistics.setAll(ComparisonRow.of(opened));
        shownOffsetNanos = NOTHING_SHOWN;
        opening.set(new OpeningStatus.Shown(second));
    }

    /** Loads the keys at the given offset from the start of each recording, unless they are already shown. */
    void tick(long offsetNanos) {
        if (!isLoadingKeys && offsetNanos != shownOffsetNanos) {
            comparison.ifPresent(both -> loadKeys(both, offsetNanos));
        }
    }

    private void loadKeys(Comparison both, long offsetNanos) {
        isLoadingKeys = true;
        worker.execute(() -> {
            try {
                List<KeyPair> then = both.stateAt(offsetNanos).keys();
                fx.execute(() -> show(then, offsetNanos));
            } catch (UncheckedIOException changed) {
                fx.execute(() -> onLoadFailed(Objects.requireNonNull(changed.getCause()), offsetNanos));
            }
        });
    }

    private void show(List<KeyPair> then, long offsetNanos) {
        isLoadingKeys = false;
        shownOffsetNanos = offsetNanos;
        ItemLists.update(keys, then);
    }

    private void onLoadFailed(IOException cause, long offsetNanos) {
        isLoadingKeys = false;
        shownOffsetNanos = offsetNanos;
        opening.set(OpeningStatus.failed(first, cause));
    }

    private void closeSoon(Comparison done) {
        try {
            worker.execute(() -> close(done));
        } catch (RejectedExecutionException ending) {
            // The program is exiting, which closes the files.
        }
    }

    private static void close(Comparison done) {
        try {
            done.close();
        } catch (IOException readOnly) {
            // The files were only read, so no data is lost.
        }
    }

    @Override
    public void close() {
        isClosed = true;
        comparison.ifPresent(this::closeSoon);
        comparison = Optional.empty();
    }
}
