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

/** The newest events on disk that pass the filter, as they were when they were looked for. On the JavaFX thread. */
final class ArchiveViewModel {
    /** Of a list that somebody scrolls through. */
    static final int MOST_SHOWN = 64 * EventsViewModel.SHOWN;

    private final EventFilterForm form;
    private final Archive archive;
    private final Executor fx;
    private final ObservableList<EventLine> shown = FXCollections.observableArrayList();
    private final ReadOnlyObjectWrapper<Optional<Archive.Found>> found = new ReadOnlyObjectWrapper<>(Optional.empty());
    private ConsoleState state = ConsoleState.EMPTY;
    private boolean isOpen;
    private int most = EventsViewModel.SHOWN;

    /**
     * Nothing is looked for before it is {@link #open}.
     *
     * @param fx brings what was found back to the JavaFX thread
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

    /** What the newest search came to; empty while it goes on. */
    ReadOnlyObjectProperty<Optional<Archive.Found>> foundProperty() {
        return found.getReadOnlyProperty();
    }

    /** Where the files are. */
    Path folder() {
        return archive.folder();
    }

    /** Takes the names of the nodes. */
    void accept(Frame frame) {
        state = frame.state();
    }

    /** Somebody looks, or no more. */
    void open(boolean next) {
        isOpen = next;
        if (next) {
            search();
        }
    }

    /** Looks again, for the newest. */
    void search() {
        most = EventsViewModel.SHOWN;
        find();
    }

    /** Looks for older ones too: for as many again as there are. */
    void searchOlder() {
        most = Math.min(2 * most, MOST_SHOWN);
        find();
    }

    /** Whether there are older ones that can be shown. */
    boolean hasOlder() {
        return most < MOST_SHOWN && found.get().filter(Archive.Found::isMore).isPresent();
    }

    private void find() {
        found.set(Optional.empty());
        EventFilter wanted = form.filterProperty().get();
        archive.find(question(wanted), most, answer -> fx.execute(() -> show(wanted, answer)));
    }

    private Archive.Question question(EventFilter wanted) {
        return new Archive.Question(
                names(), wanted, wanted.times().fromMillis(), wanted.times().untilMillis());
    }

    /** All that is on disk of what is looked for now, to be exported. */
    TableSnapshot captured() {
        Archive.Question question = question(form.filterProperty().get());
        return EventColumns.LIVE.sheet(
                taker -> archive.read(question, taker::take, taker::goOn).forEach(taker::leaveOut));
    }

    /** A node that is known now is called as in the rest of the console. */
    private Function<HostPort, String> names() {
        ConsoleState now = state;
        return node -> now.nodes().node(node).map(NodeState::name).orElseGet(node::toString);
    }

    private void show(EventFilter answered, Archive.Found answer) {
        if (answered.equals(form.filterProperty().get())) {
            shown.setAll(answer.lines());
            found.set(Optional.of(answer));
        }
    }
}
