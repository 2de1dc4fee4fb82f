package io.ticketing.app.console.views.cluster.nodes;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.operations.analysis.health.ReportedHealth;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.LeaderChange;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.ReplicaState;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import org.jspecify.annotations.Nullable;

/**
 * Holds the nodes, the leader changes and the selected node. A node stays selected even if the connection to it is
 * lost. Use this class only on the JavaFX thread.
 */
public final class NodesViewModel {
    private final ObservableList<LiveRow<NodeRow>> lines = FXCollections.observableArrayList();
    private final ObservableList<LeaderChange> changes = FXCollections.observableArrayList();
    private final ObjectProperty<@Nullable HostPort> selected = new SimpleObjectProperty<>();
    private final Consumer<Optional<HostPort>> showReplica;
    private final boolean isRecorded;
    private Optional<HostPort> wanted = Optional.empty();
    private ConsoleState state = ConsoleState.EMPTY;
    private Map<HostPort, Problem> exitReasons = Map.of();
    private IntPredicate isFaulted = _ -> false;

    /**
     * Creates a model without nodes.
     *
     * @param showReplica receives the node whose keys should be read, or empty for none
     * @param isRecorded whether the data is recorded, so that the nodes cannot be asked for more
     */
    public NodesViewModel(Consumer<Optional<HostPort>> showReplica, boolean isRecorded) {
        this.showReplica = showReplica;
        this.isRecorded = isRecorded;
        selected.addListener(_ -> chooseReplica());
    }

    /** Returns whether the data is recorded, so that the nodes cannot be asked for more. */
    boolean isRecorded() {
        return isRecorded;
    }

    /** Returns the nodes in the order of the cluster's peer list. */
    public ObservableList<LiveRow<NodeRow>> lines() {
        return lines;
    }

    /** Returns the leader changes, newest first. */
    public ObservableList<LeaderChange> changes() {
        return changes;
    }

    /** Returns the address of the selected node's observer port; the value is null if no node is selected. */
    public ObjectProperty<@Nullable HostPort> selectedProperty() {
        return selected;
    }

    /** Selects the node with the given client address, if there is one. Returns whether a cluster is shown. */
    public boolean select(HostPort client) {
        lines.stream()
                .filter(line -> line.value().node().endpoint().client().equals(client))
                .findFirst()
                .ifPresent(line -> selected.set(line.value().id()));
        return isCluster();
    }

    /** Returns the row of the selected node, if there is one. */
    public Optional<LiveRow<NodeRow>> selectedLine() {
        return lines.stream()
                .filter(line -> line.value().id().equals(selected.get()))
                .findFirst();
    }

    /** Returns the selected node's keys, once they have been requested. A recording has only the leader's keys. */
    public Optional<ReplicaState> replica() {
        return state.replica()
                .filter(replica -> replica.node().equals(selected.get()))
                .filter(replica -> !isRecorded() || state.nodes().isSource(replica.node()));
    }

    /** Returns what each node reports about itself. */
    public List<ReportedHealth> health() {
        return lines.stream().map(line -> line.value().health()).toList();
    }

    /** Returns whether no node's locks are known to differ from another's. */
    public boolean haveSameLocks() {
        return lines.stream().noneMatch(line -> line.value().differs());
    }

    public boolean isCluster() {
        return state.nodes().isCluster();
    }

    /** Returns whether a server is selected. */
    public boolean isConnected() {
        return state.target().isPresent();
    }

    public Optional<LiveRow<NodeRow>> leader() {
        return lines.stream().filter(line -> line.value().leads()).findFirst();
    }

    /** Updates the nodes and the leader changes from the console's newest state. */
    @SuppressWarnings("ReferenceEquality") // The value is large, and is the same object while unchanged.
    public void accept(Frame frame) {
        if (frame.state().nodes() != state.nodes()) {
            updateLines(frame.state().nodes());
            ItemLists.update(changes, frame.state().nodes().leadership().changes());
        }
        if (state.replica().isPresent() && frame.state().replica().isEmpty()) {
            // A replay that jumps rebuilds its state, and so forgets the choice.
            wanted = Optional.empty();
        }
        state = frame.state();
        if (selected.get() != null && selectedLine().isEmpty()) {
            selected.set(null);
        }
        chooseReplica();
    }

    /** Sets why nodes of the local cluster have exited by themselves, by the addresses of their observer ports. */
    public void setExitReasons(Map<HostPort, Problem> reasons) {
        if (!reasons.equals(exitReasons)) {
            exitReasons = reasons;
            updateLines(state.nodes());
        }
    }

    /** Sets the test for the slots of the nodes into which this console has injected a fault that still lasts. */
    public void setFaulted(IntPredicate slots) {
        isFaulted = slots;
    }

    boolean hasFault(NodeRow row) {
        return isFaulted.test(row.node().slot());
    }

    private void updateLines(Nodes nodes) {
        ItemLists.update(lines, LiveRow.updated(lines, NodeRow.of(nodes, exitReasons), NodeRow::id));
    }

    private void chooseReplica() {
        Optional<HostPort> next = selectedLine()
                .map(LiveRow::value)
                .filter(row -> row.node().isOfCluster() && !row.node().isRefused())
                .map(row -> row.node().id());
        if (!next.equals(wanted)) {
            wanted = next;
            showReplica.accept(next);
        }
    }
}
