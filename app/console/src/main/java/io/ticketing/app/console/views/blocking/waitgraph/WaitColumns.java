package io.ticketing.app.console.views.blocking.waitgraph;

import io.ticketing.app.operations.analysis.statistics.blocking.WaitLink;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.settings.names.NameLookup;
import java.util.function.Predicate;

/** The columns of the table of who waits for whom. */
final class WaitColumns extends Columns<WaitLink> {

    WaitColumns(NameLookup lookup, Predicate<WaitLink> isOnCycle) {
        WaitGraphFormatter formatter = new WaitGraphFormatter(texts(), lookup);
        field("key", link -> new Cell.OfKey(link.key()))
                .shown("KEY", 220, (link, _) -> lookup.key(link.key()))
                .cutInMiddle()
                .styled("subject-cell", "key-cell")
                .essential();
        field("waiterAddress", link -> Cell.text(link.waiter().address()))
                .shown("WAITER", 200, (link, _) -> link.waiter().name(lookup))
                .cutInMiddle()
                .essential();
        field("waiterConnection", link -> Cell.unsigned(link.waiter().connection()));
        field("waiterOwner", link -> new Cell.Unsigned(link.request().owner()));
        field("since", (link, now) -> now.time(link.request().sinceNanos()));
        field("waitingMillis", (link, now) -> now.millisSince(link.request().sinceNanos()))
                .shown("SINCE", 80)
                .alignedRight();
        field("waits", link -> new Cell.Whole(link.waits()))
                .shown("WAITS", 70)
                .alignedRight()
                .optional();
        field("holderAddress", link -> Cell.text(link.holder().address()))
                .shown("HOLDER", 200, (link, _) -> link.holder().name(lookup))
                .cutInMiddle()
                .essential();
        field("holderConnection", link -> Cell.unsigned(link.holder().connection()));
        field("holderOwner", link -> new Cell.Unsigned(link.holderOwner()));
        field("fencingToken", link -> Cell.unsigned(link.fencingToken()))
                .shown("TOKEN", 110)
                .styled("figure", "mono")
                .optional();
        field("leaseEnds", (link, now) -> now.time(link.leaseEndsNanos()))
                .shown("LEASE", 100, formatter::leaseEnds)
                .alignedRight();
        field("inCircle", link -> new Cell.Flag(isOnCycle.test(link))).shown("MARK", 34, (_, _) -> "");
        field("waiterName", link -> new Cell.Text(link.waiter().name(lookup)));
        field("holderName", link -> new Cell.Text(link.holder().name(lookup)));
        screenOrder("MARK", "WAITER", "SINCE", "WAITS");
    }
}
