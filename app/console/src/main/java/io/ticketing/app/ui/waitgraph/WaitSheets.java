package io.ticketing.app.ui.waitgraph;

import io.ticketing.app.export.Cell;
import io.ticketing.app.export.Columns;
import io.ticketing.app.export.Instants;
import io.ticketing.app.export.Sheet;
import io.ticketing.app.insight.Overtaking;
import io.ticketing.app.insight.WaitLink;
import java.util.List;
import java.util.function.Predicate;

/** Who waits for whom, and who was overtaken, as tables to be exported. */
final class WaitSheets {
    private WaitSheets() {}

    static Sheet<WaitLink> links(List<WaitLink> links, Predicate<WaitLink> isOnCycle, Instants now) {
        return new Columns<WaitLink>()
                .with("key", link -> new Cell.Text(link.key().text()))
                .with("waiterAddress", link -> Cell.text(link.waiter().address()))
                .with("waiterConnection", link -> Cell.unsigned(link.waiter().connection()))
                .with("waiterOwner", link -> new Cell.Unsigned(link.request().owner()))
                .with("since", link -> now.time(link.request().sinceNanos()))
                .with("waitingMillis", link -> now.millisSince(link.request().sinceNanos()))
                .with("waits", link -> new Cell.Whole(link.waits()))
                .with("holderAddress", link -> Cell.text(link.holder().address()))
                .with("holderConnection", link -> Cell.unsigned(link.holder().connection()))
                .with("holderOwner", link -> new Cell.Unsigned(link.holderOwner()))
                .with("fencingToken", link -> Cell.unsigned(link.fencingToken()))
                .with("leaseEnds", link -> now.time(link.leaseEndsNanos()))
                .with("inCircle", link -> new Cell.Flag(isOnCycle.test(link)))
                .over(links);
    }

    static Sheet<Overtaking> errors(List<Overtaking> errors) {
        return new Columns<Overtaking>()
                .with("time", error -> new Cell.Time(error.wallMillis()))
                .with("key", error -> new Cell.Text(error.key().text()))
                .with("row", error -> new Cell.Text(error.row().name()))
                .with(
                        "overtakenOwner",
                        error -> new Cell.Unsigned(error.overtaken().owner()))
                .with("overtakenAddress", error -> Cell.text(error.overtaken().address()))
                .with(
                        "overtakenSequence",
                        error -> new Cell.Whole(error.overtaken().sequence()))
                .with("overtakerOwner", error -> new Cell.Unsigned(error.overtakerOwner()))
                .with("overtakerAddress", error -> Cell.text(error.overtakerAddress()))
                .with("overtakerToken", error -> Cell.unsigned(error.overtakerToken()))
                .with("overtakerSequence", error -> new Cell.Whole(error.overtakerSequence()))
                .over(errors);
    }
}
