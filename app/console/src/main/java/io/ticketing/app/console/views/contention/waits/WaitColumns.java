package io.ticketing.app.console.views.contention.waits;

import io.ticketing.app.operations.analysis.statistics.blocking.WaitGraph;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitLink;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.columns.KeyColumns;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.settings.names.NameLookup;

/** The columns for exporting who waits for whom. */
public final class WaitColumns extends Columns<WaitLink> {
    public WaitColumns(NameLookup lookup, WaitGraph graph) {
        field("key", link -> new Cell.OfKey(link.key()));
        field("waiterAddress", link -> Cell.text(link.waiter().address()));
        field("waiterConnection", link -> Cell.unsigned(link.waiter().connection()));
        field("waiterOwner", link -> new Cell.Unsigned(link.request().owner()));
        field("since", (link, now) -> now.time(link.request().sinceNanos()));
        field("waitingMillis", (link, now) -> now.millisSince(link.request().sinceNanos()));
        field("waits", link -> new Cell.Whole(link.waits()));
        field("holderAddress", link -> Cell.text(link.holder().address()));
        field("holderConnection", link -> KeyColumns.connectionCell(link.grant().connection()));
        field("holderOwner", link -> new Cell.Unsigned(link.grant().owner()));
        field("fencingToken", link -> Cell.unsigned(link.grant().fencingToken()));
        field("leaseEnds", (link, now) -> now.time(link.grant().leaseEndsNanos()));
        field("inCircle", link -> new Cell.Flag(graph.isOnCycle(link)));
        field("waiterName", link -> new Cell.Text(link.waiter().name(lookup)));
        field("holderName", link -> new Cell.Text(link.holder().name(lookup)));
    }
}
