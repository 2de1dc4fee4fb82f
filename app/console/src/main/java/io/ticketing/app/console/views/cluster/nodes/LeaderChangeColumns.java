package io.ticketing.app.console.views.cluster.nodes;

import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.state.LeaderChange;
import io.ticketing.app.operations.state.NodeState;
import java.time.Duration;

/** The columns of the table of leader changes. */
final class LeaderChangeColumns extends Columns<LeaderChange> {

    LeaderChangeColumns() {
        field("time", change -> new Cell.Time(change.wallMillis()))
                .shown("TIME", 80, (change, _) -> Formats.clockTime(change.wallMillis()));
        shown("CHANGE", 110, (change, _) -> describe(change)).essential();
        field("from", change -> NodeColumns.name(change.from()));
        field("to", change -> NodeColumns.name(change.to()));
        field("term", change -> change.hasTerm() ? new Cell.Unsigned(change.term()) : Cell.NOTHING)
                .shown("TERM", 70)
                .alignedRight()
                .essential();
        field("withoutLeaderMillis", change -> new Cell.Span(change.leaderlessNanos()))
                .shown(
                        "GAP",
                        100,
                        (change, _) ->
                                change.isFirst() ? "" : Formats.measured(Duration.ofNanos(change.leaderlessNanos())))
                .alignedRight();
    }

    private String describe(LeaderChange change) {
        String to = NodeState.nameOf(change.to());
        if (change.isFirst()) {
            return texts().text("change.first", to);
        }
        return change.from() == change.to()
                ? texts().text("change.again", to)
                : texts().text("change", NodeState.nameOf(change.from()), to);
    }
}
