package io.ticketing.app.ui.events;

import io.ticketing.app.archive.Archive;
import io.ticketing.app.archive.EventLine;
import io.ticketing.app.export.TableSnapshot;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.NodeState;
import io.ticketing.app.table.EventColumns;
import io.ticketing.protocol.HostPort;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/**
 * Holds the newest events on disk that passed the filter at the time of the search. Use this class only on the JavaFX
 * thread.
 */
final class ArchiveViewModel {
    /** The maximum number of lines that the list grows to as the user loads older events. */
    static final int MAX_SHOWN = 64 * EventsViewModel.SHOWN;

    private final EventFilterForm form;
    private final Archive archive;
    private final Executor fx;
    private final ObservableList<EventLine> shown = FXCollections.observableArrayList();
    private final ReadOnlyObjectWrapper<Optional<Archive.SearchResult>> found =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private ConsoleState state = ConsoleState.EMPTY;
    private boolean isOpen;
    private int limit = EventsViewModel.SHOWN;

    /**
     * Creates the model, which does not search until {@link #open} is called.
     *
     * @param fx runs tasks on the JavaFX thread
     */
    ArchiveViewModel(EventFilterForm form, Archive archive, Executor fx) {
        this.form = form;
        this.archive = archive;
        this.fx = fx;
        form.filterProperty().addListener(_ -> {
            if (isOpen) {
                search();
            }
        });
    }

    ObservableList<EventLine> shown() {
        return shown;
    }

    /** Returns the result of the newest search, which is empty while the search is running. */
    ReadOnlyObjectProperty<Optional<Archive.SearchResult>> foundProperty() {
        return found.getReadOnlyProperty();
    }

    /** Returns the directory of the archive's files. */
    Path folder() {
        return archive.folder();
    }

    /** Stores the console's newest state, which supplies the names of the nodes. */
    void accept(Frame frame) {
        state = frame.state();
    }

    /** Sets whether the list of events on disk is shown. Showing the list starts a search. */
    void open(boolean next) {
        isOpen = next;
        if (next) {
            search();
        }
    }

    /** Searches again for the newest events. */
    void search() {
        limit = EventsViewModel.SHOWN;
        find();
    }

    /** Searches again with twice the limit, to include older events. */
    void searchOlder() {
        limit = Math.min(2 * limit, MAX_SHOWN);
        find();
    }

    /** Returns whether there are older events that can be shown. */
    boolean hasOlder() {
        return limit < MAX_SHOWN
                && found.get().filter(Archive.SearchResult::hasMore).isPresent();
    }

    private void find() {
        found.set(Optional.empty());
        EventFilter wanted = form.filterProperty().get();
        archive.find(question(wanted), limit, answer -> fx.execute(() -> show(wanted, answer)));
    }

    private Archive.ArchiveQuery question(EventFilter wanted) {
        return new Archive.ArchiveQuery(
                names(), wanted, wanted.range().fromMillis(), wanted.range().untilMillis());
    }

    /** Returns all events on disk that pass the current filter, for export. */
    TableSnapshot captured() {
        Archive.ArchiveQuery query = question(form.filterProperty().get());
        return EventColumns.LIVE.sheet(consumer ->
                archive.read(query, consumer::accept, consumer::checkCancelled).forEach(consumer::leaveOut));
    }

    /**
     * Returns a function that names nodes. A node that is currently known has the same name as in the rest of the
     * console.
     */
    private Function<HostPort, String> names() {
        ConsoleState now = state;
        return node -> now.nodes().node(node).map(NodeState::name).orElseGet(node::toString);
    }

    private void show(EventFilter answered, Archive.SearchResult answer) {
        if (answered.equals(form.filterProperty().get())) {
            shown.setAll(answer.lines());
            found.set(Optional.of(answer));
        }
    }
}
