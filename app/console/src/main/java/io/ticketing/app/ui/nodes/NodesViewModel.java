package io.ticketing.app.ui.nodes;

import io.ticketing.app.fx.Frame;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.LeaderChange;
import io.ticketing.app.state.ObservedLeadership;
import io.ticketing.app.state.ReplicaState;
import io.ticketing.app.ui.kit.LiveRow;
import io.ticketing.app.ui.kit.ShownLists;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import org.jspecify.annotations.Nullable;

/**
 * The nodes, the changes of leader, and the node that is looked at. The selection belongs to the node, whatever its link
 * does. On the JavaFX thread.
 */
public final class NodesViewModel {
    private final ObservableList<LiveRow<NodeRow>> lines = FXCollections.observableArrayList();
    private final ObservableList<LeaderChange> changes = FXCollections.observableArrayList();
    private final ObjectProperty<@Nullable HostPort> selected = new SimpleObjectProperty<>();
    private final Consumer<Optional<HostPort>> showReplica;
    private final boolean isRecorded;
    private Optional<HostPort> wanted = Optional.empty();
    private ConsoleState state = ConsoleState.EMPTY;

    /**
     * Without nodes.
     *
     * @param showReplica told which node's keys are to be held against the leader's, or none
     * @param isRecorded whether nothing more can be asked of them than is known
     */
    public NodesViewModel(Consumer<Optional<HostPort>> showReplica, boolean isRecorded) {
        this.showReplica = showReplica;
        this.isRecorded = isRecorded;
        selected.addListener(_ -> chooseReplica());
    }

    /** Whether nothing more can be asked of them than is known. */
    boolean isRecorded() {
        return isRecorded;
    }

    /** The nodes, by slot. */
    public ObservableList<LiveRow<NodeRow>> lines() {
        return lines;
    }

    /** The changes of leader, newest first. */
    public ObservableList<LeaderChange> changes() {
        return changes;
    }

    /** The observer address of the node that is looked at, or null. */
    public ObjectProperty<@Nullable HostPort> selectedProperty() {
        return selected;
    }

    /** Looks at the node of this client address; false if no cluster has one. */
    public boolean select(HostPort client) {
        lines.stream()
                .filter(line -> line.value().node().endpoint().client().equals(client))
                .findFirst()
                .ifPresent(line -> selected.set(line.value().id()));
        return isCluster();
    }

    /** The line of that node, if there is one. */
    public Optional<LiveRow<NodeRow>> selectedLine() {
        return lines.stream()
                .filter(line -> line.value().id().equals(selected.get()))
                .findFirst();
    }

    /** Its keys beside the leader's, once they are asked for. */
    public Optional<ReplicaState> replica() {
        return state.replica().filter(replica -> replica.node().equals(selected.get()));
    }

    /** Whether there is a cluster to show. */
    public boolean isCluster() {
        return state.nodes().isCluster();
    }

    /** Whether anything is connected. */
    public boolean isConnected() {
        return state.target().isPresent();
    }

    /** The node that leads, if one does. */
    public Optional<LiveRow<NodeRow>> leader() {
        return lines.stream().filter(line -> line.value().leads()).findFirst();
    }

    /** Since when no node leads; empty while one does, or before any was seen to. */
    public Optional<Long> withoutSinceNanos() {
        ObservedLeadership leadership = state.nodes().leadership();
        boolean without = isCluster() && !leadership.hasLeader() && leadership.withoutSinceNanos() != 0;
        return without ? Optional.of(leadership.withoutSinceNanos()) : Optional.empty();
    }

    /** Takes what happened since the last frame. */
    @SuppressWarnings("ReferenceEquality") // An unchanged value is the same object, and a large one.
    public void accept(Frame frame) {
        if (frame.state().nodes() != state.nodes()) {
            List<NodeRow> rows = NodeRow.of(frame.state().nodes());
            ShownLists.update(lines, LiveRow.updated(lines, rows, NodeRow::id));
            ShownLists.update(changes, frame.state().nodes().leadership().changes());
        }
        state = frame.state();
        if (selected.get() != null && selectedLine().isEmpty()) {
            selected.set(null);
        }
        chooseReplica();
    }

    /** The leader's own keys are the ones to compare with. */
    private void chooseReplica() {
        Optional<HostPort> next = selectedLine()
                .map(LiveRow::value)
                .filter(row ->
                        !row.leads() && row.node().isOfCluster() && !row.node().isRefused())
                .map(row -> row.node().id());
        if (!next.equals(wanted)) {
            wanted = next;
            showReplica.accept(next);
        }
    }
}
