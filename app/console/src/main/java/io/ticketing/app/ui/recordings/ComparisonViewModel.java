package io.ticketing.app.ui.recordings;

import io.ticketing.app.compare.Comparison;
import io.ticketing.app.compare.KeyPair;
import io.ticketing.app.compare.RecordingTotals;
import io.ticketing.app.recording.Flaw;
import io.ticketing.app.ui.kit.ShownLists;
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
 * The recording that is shown beside another one: their figures over the whole, and their keys as long after their beginnings as
 * the moment that is shown. On the JavaFX thread.
 */
public final class ComparisonViewModel implements AutoCloseable {
    private static final long NOTHING_SHOWN = -1;

    private final Path first;
    private final Executor worker;
    private final Executor fx;
    private final ReadOnlyObjectWrapper<OpeningStatus> opening =
            new ReadOnlyObjectWrapper<>(new OpeningStatus.Nothing());
    private final ObservableList<FiguresRow> figures = FXCollections.observableArrayList();
    private final ObservableList<KeyPair> keys = FXCollections.observableArrayList();
    private Optional<Comparison> comparison = Optional.empty();
    private long shownOffsetNanos = NOTHING_SHOWN;
    private boolean isLooking;
    private boolean isClosed;

    /**
     * Nothing is compared yet.
     *
     * @param first the recording that is shown
     * @param worker reads files, one task after the other
     * @param fx brings the result back to the JavaFX thread
     */
    public ComparisonViewModel(Path first, Executor worker, Executor fx) {
        this.first = first;
        this.worker = worker;
        this.fx = fx;
    }

    /** How the other file stands. */
    ReadOnlyObjectProperty<OpeningStatus> openingProperty() {
        return opening.getReadOnlyProperty();
    }

    /** Both over the whole, once they were read: the one that is shown, and the other. */
    Optional<List<RecordingTotals>> totals() {
        return comparison.map(both -> List.of(both.first(), both.second()));
    }

    /** What is wrong with the file of the other one. */
    List<Flaw> flawsOfOther() {
        return comparison.map(Comparison::flawsOfSecond).orElse(List.of());
    }

    /** The figures over the whole: of all, then of each key, those that differ most first. */
    ObservableList<FiguresRow> figures() {
        return figures;
    }

    /** The keys at the moment that is shown, by name. */
    ObservableList<KeyPair> keys() {
        return keys;
    }

    /** Compares with this file; where it cannot be read, what is shown stays and {@link #openingProperty} says why. */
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
        figures.setAll(FiguresRow.of(opened));
        shownOffsetNanos = NOTHING_SHOWN;
        opening.set(new OpeningStatus.Shown(second));
    }

    /** Looks at the keys so long after the beginnings, if they are not shown yet. */
    void tick(long offsetNanos) {
        if (!isLooking && offsetNanos != shownOffsetNanos) {
            comparison.ifPresent(both -> look(both, offsetNanos));
        }
    }

    private void look(Comparison both, long offsetNanos) {
        isLooking = true;
        worker.execute(() -> {
            try {
                List<KeyPair> then = both.after(offsetNanos).keys();
                fx.execute(() -> show(then, offsetNanos));
            } catch (UncheckedIOException changed) {
                fx.execute(() -> lose(Objects.requireNonNull(changed.getCause()), offsetNanos));
            }
        });
    }

    private void show(List<KeyPair> then, long offsetNanos) {
        isLooking = false;
        shownOffsetNanos = offsetNanos;
        ShownLists.update(keys, then);
    }

    private void lose(IOException cause, long offsetNanos) {
        isLooking = false;
        shownOffsetNanos = offsetNanos;
        opening.set(OpeningStatus.failed(first, cause));
    }

    private void closeSoon(Comparison done) {
        try {
            worker.execute(() -> close(done));
        } catch (RejectedExecutionException ending) {
            // The files are closed with the program.
        }
    }

    private static void close(Comparison done) {
        try {
            done.close();
        } catch (IOException readOnly) {
            // It was only read: nothing is lost with it.
        }
    }

    /** Closes the files. */
    @Override
    public void close() {
        isClosed = true;
        comparison.ifPresent(this::closeSoon);
        comparison = Optional.empty();
    }
}
