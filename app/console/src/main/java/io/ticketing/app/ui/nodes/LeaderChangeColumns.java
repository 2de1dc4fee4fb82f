package io.ticketing.app.ui.nodes;

import io.ticketing.app.export.Cell;
import io.ticketing.app.state.LeaderChange;
import io.ticketing.app.table.Columns;

/** The columns for exporting leader changes. */
final class LeaderChangeColumns extends Columns<LeaderChange> {

    LeaderChangeColumns() {
        field("time", change -> new Cell.Time(change.wallMillis()));
        field("from", change -> NodeColumns.name(change.from()));
        field("to", change -> NodeColumns.name(change.to()));
        field("term", change -> new Cell.Unsigned(change.term()));
        field("withoutLeaderMillis", change -> new Cell.Span(change.leaderlessNanos()));
    }
}
