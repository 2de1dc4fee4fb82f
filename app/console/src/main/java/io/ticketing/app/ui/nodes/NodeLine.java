package io.ticketing.app.ui.nodes;

import io.ticketing.protocol.HostPort;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;

/** A line of the table; belongs to its node. A plain object: cells read it again on the pulse. */
public final class NodeLine {
    private final HostPort id;
    private final ReadOnlyObjectWrapper<NodeLine> self = new ReadOnlyObjectWrapper<>(this);
    private NodeRow row;

    NodeLine(NodeRow row) {
        this.id = row.node().id();
        this.row = row;
    }

    /** The node's observer address. */
    public HostPort id() {
        return id;
    }

    /** As last seen. */
    public NodeRow row() {
        return row;
    }

    void update(NodeRow next) {
        row = next;
    }

    ObservableValue<NodeLine> self() {
        return self;
    }
}
