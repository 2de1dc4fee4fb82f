package io.ticketing.app.console.views.cluster.nodes;

import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.state.ReplicaRow;

/** The columns of the table that lists a node's keys while they are not compared with a leader's. */
final class NodeKeyColumns extends Columns<ReplicaRow> {
    NodeKeyColumns() {
        field("key", row -> new Cell.OfKey(row.key()))
                .shown("key", 200)
                .styled("key-cell")
                .cutInMiddle()
                .essential();
        field("address", row -> Cell.text(address(row)))
                .shown("holder", 152, (row, _) -> address(row).isEmpty() ? texts().text("unknown") : address(row))
                .cutInMiddle();
        field("fencingToken", row -> Cell.unsigned(row.here()))
                .shown("token", 114)
                .styled("figure", "mono")
                .essential();
    }

    static String address(ReplicaRow row) {
        return row.holder() == null ? "" : row.holder().address();
    }
}
