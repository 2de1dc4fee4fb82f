package io.ticketing.app.console.views.cluster.nodes;

import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.output.export.Sheet;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.state.ReplicaRow;

/** The columns of the table that compares a follower's keys with the leader's. */
final class ReplicaColumns extends Columns<ReplicaRow> {

    ReplicaColumns() {
        field("key", row -> new Cell.OfKey(row.key()))
                .shown("key", 200)
                .styled("key-cell")
                .cutInMiddle();
        field("tokenAtFollower", row -> Cell.unsigned(row.here()))
                .shown("here", 90, (row, _) -> token(row.here()))
                .styled("figure", "mono");
        field("tokenAtLeader", row -> Cell.unsigned(row.leader()))
                .shown("atleader", 90, (row, _) -> token(row.leader()))
                .styled("figure", "mono");
        field("difference", row -> new Cell.Text(row.difference().name()))
                .shown("difference", 150, (row, _) -> difference(row))
                .essential();
        field("address", row -> Cell.text(NodeKeyColumns.address(row))).exported(Sheet.Place.LAST);
    }

    private String token(long token) {
        return token == 0 ? texts().text("token.none") : Formats.unsigned(token);
    }

    private String difference(ReplicaRow row) {
        String what = row.here() == 0 ? "missing" : row.leader() == 0 ? "surplus" : "other";
        return switch (row.difference()) {
            case UNKNOWN -> texts().text("unknown");
            case NONE -> texts().text("difference.none");
            case LAG -> texts().text("difference.lag." + what);
            case REAL -> texts().text("difference.real." + what);
        };
    }
}
