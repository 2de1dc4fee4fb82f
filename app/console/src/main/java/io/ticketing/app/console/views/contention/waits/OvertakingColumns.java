package io.ticketing.app.console.views.contention.waits;

import io.ticketing.app.operations.analysis.statistics.blocking.Overtaking;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.output.export.Cell;

/** The columns for exporting overtaken waiters. */
final class OvertakingColumns extends Columns<Overtaking> {

    OvertakingColumns() {
        field("time", error -> new Cell.Time(error.grant().wallMillis()));
        field("key", error -> new Cell.OfKey(error.key()));
        field("row", error -> new Cell.Text(error.row().name()));
        field("overtakenOwner", error -> new Cell.Unsigned(error.overtaken().owner()));
        field("overtakenAddress", error -> Cell.text(error.overtaken().address()));
        field("overtakenSequence", error -> new Cell.Whole(error.overtaken().sequence()));
        field("overtakerOwner", error -> new Cell.Unsigned(error.grant().owner()));
        field("overtakerAddress", error -> Cell.text(error.grant().address()));
        field("overtakerToken", error -> Cell.unsigned(error.grant().fencingToken()));
        field("overtakerSequence", error -> new Cell.Whole(error.grant().sequence()));
    }
}
