package io.ticketing.app.console.views.events;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.operations.columns.EventColumns;
import io.ticketing.app.operations.output.export.TableSnapshot;
import io.ticketing.app.operations.recording.archive.Archive;
import io.ticketing.app.operations.recording.archive.EventLine;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.protocol.HostPort;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableBooleanValue;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/**
 * Holds the newest events on disk that passed the filter at the time of the search. Use this class only on the JavaFX
 * thread.
 */
final class ArchiveViewModel {
    /** The maximum number of events that a search returns as the user loads older ones. */
    static final int MAX_SHOWN = 64 * EventList.SHOWN;

    private final EventFilterForm form;
    private final Archive archive;
    private final Executor fx;
    private final ObservableBooleanValue raw;
    private final ObservableList<EventRow> requests = FXCollections.observableArrayList();
    private final ObservableList<EventRow> rawEvents = FXCollections.observableArrayList();
    private final ReadOnlyObjectWrapper<Optional<Archive.SearchResult>> found =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private ConsoleState state = ConsoleState.EMPTY;
    private boolean isOpen;
    private int limit = EventList.SHOWN;

    /**
     * Creates the model, which does not search until {@link #open} is called.
     *
     * @param raw whether each event gets a row, instead of each request
     * @param fx runs tasks on the JavaFX thread
     */
    ArchiveViewModel(EventFilterForm form, ObservableBooleanValue raw, Archive archive, Executor fx) {
        this.form = form;
        this.archive = archive;
        this.fx = fx;
        this.raw = raw;
        form.filterProperty().addListener((_, _, _) -> open(isOpen));
        raw.addListener((_, _, _) -> open(isOpen));
    }

    /** Returns the rows of the raw events or of the requests. A search fills only the list that is shown. */
    ObservableList<EventRow> rows(boolean isRaw) {
        return isRaw ? rawEvents : requests;
    }

    /** Returns the result of the newest search, which is empty while the search is running. */
    ReadOnlyObjectProperty<Optional<Archive.SearchResult>> foundProperty() {
        return found.getReadOnlyProperty();
    }

    /** Returns the time in which matches of the newest search may have been missed. */
    Optional<EventGaps.Period> gaps() {
        EventGaps gaps = new EventGaps();
        found.get().ifPresent(answer -> answer.lines().forEach(gaps::add));
        return gaps.hiding(form.filterProperty().get());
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
        limit = EventList.SHOWN;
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
        boolean isRaw = raw.get();
        ConsoleState now = state;
        archive.find(query(isRaw ? wanted : new ArchivePrefilter(wanted), wanted.range()), limit, answer -> {
            List<EventLine> lines = answer.lines().stream()
                    .map(line -> OwnForceReleases.marked(line, now))
                    .toList();
            List<EventRow> all = isRaw ? EventRow.oneEach(lines, 0) : requestsIn(lines);
            all.forEach(row -> row.setNames(wanted.lookup()));
            List<EventRow> rows =
                    all.stream().filter(row -> wanted.lists(row, isRaw)).toList();
            fx.execute(() -> {
                if (isRaw == raw.get() && wanted.equals(form.filterProperty().get())) {
                    rows(!isRaw).clear();
                    rows(isRaw).setAll(rows);
                    found.set(Optional.of(answer));
                }
            });
        });
    }

    /** Joins the events into requests. The files cannot tell whether a request without an outcome is still waiting. */
    private static List<EventRow> requestsIn(List<EventLine> lines) {
        RequestPairing pairing = new RequestPairing();
        List<EventRow> rows = pairing.add(lines, 0);
        pairing.forgetAll(EventRow.Doubt.NOT_FOLLOWED);
        return rows;
    }

    private Archive.ArchiveQuery query(Predicate<EventLine> wanted, EventFilter.EventTimeRange range) {
        ConsoleState now = state;
        return new Archive.ArchiveQuery(
                names(),
                line -> wanted.test(OwnForceReleases.marked(line, now)),
                range.fromMillis(),
                range.untilMillis());
    }

    /** Returns all events on disk that pass the current filter, for export. */
    TableSnapshot captured() {
        EventFilter wanted = form.filterProperty().get();
        Archive.ArchiveQuery query = query(wanted, wanted.range());
        ConsoleState now = state;
        return EventColumns.LIVE.sheet(consumer -> archive.read(
                        query, line -> consumer.accept(OwnForceReleases.marked(line, now)), consumer::checkCancelled)
                .forEach(consumer::leaveOut));
    }

    /**
     * Returns a function that names nodes. A node that is currently known has the same name as in the rest of the
     * console.
     */
    private Function<HostPort, String> names() {
        ConsoleState now = state;
        return node -> now.nodes().node(node).map(NodeState::name).orElseGet(node::toString);
    }
}
