package io.ticketing.app.ui.waitgraph;

import io.ticketing.app.export.Cell;
import io.ticketing.app.insight.blocking.WaitLink;
import io.ticketing.app.names.Names;
import io.ticketing.app.table.Columns;
import java.util.function.Predicate;

/** The columns of the table of who waits for whom. */
final class WaitColumns extends Columns<WaitLink> {

    WaitColumns(Names names, Predicate<WaitLink> isOnCycle) {
        WaitWords words = new WaitWords(texts(), names);
        field("key", link -> new Cell.OfKey(link.key()))
                .shown("KEY", 190, (link, _) -> names.key(link.key()))
                .styled("subject-cell");
        field("waiterAddress", link -> Cell.text(link.waiter().address()))
                .shown("WAITER", 210, (link, _) -> words.party(link.waiter()));
        field("waiterConnection", link -> Cell.unsigned(link.waiter().connection()));
        field("waiterOwner", link -> new Cell.Unsigned(link.request().owner()));
        field("since", (link, now) -> now.time(link.request().sinceNanos()));
        field("waitingMillis", (link, now) -> now.millisSince(link.request().sinceNanos()))
                .shown("SINCE", 80)
                .figure();
        field("waits", link -> new Cell.Whole(link.waits())).shown("WAITS", 70).figure();
        field("holderAddress", link -> Cell.text(link.holder().address()))
                .shown("HOLDER", 210, (link, _) -> words.party(link.holder()));
        field("holderConnection", link -> Cell.unsigned(link.holder().connection()));
        field("holderOwner", link -> new Cell.Unsigned(link.holderOwner()));
        field("fencingToken", link -> Cell.unsigned(link.fencingToken()))
                .shown("TOKEN", 110)
                .styled("mono")
                .neverCut();
        field("leaseEnds", (link, now) -> now.time(link.leaseEndsNanos()))
                .shown("LEASE", 100, words::leaseEnds)
                .figure();
        field("inCircle", link -> new Cell.Flag(isOnCycle.test(link))).shown("MARK", 34, (_, _) -> "");
        field("waiterName", link -> new Cell.Text(link.waiter().name(names)));
        field("holderName", link -> new Cell.Text(link.holder().name(names)));
        screenOrder("MARK", "WAITER", "SINCE", "WAITS");
    }
}
