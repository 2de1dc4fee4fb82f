package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.operations.analysis.ClientFacts;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.columns.PatternColumns;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.protocol.Key;

/** The columns of what one client holds and waits for. */
final class ClientLockColumns extends Columns<ClientFacts.Row> {
    ClientLockColumns(NameLookup lookup, ClientFormatter formatter) {
        shown(
                        "LOCK_KEY",
                        220,
                        (row, _) -> row.subject() instanceof Subject.OfKey(Key key)
                                ? lookup.key(key)
                                : PatternColumns.ALL.name(row.pattern()))
                .styled("key-cell")
                .cutInMiddle()
                .essential();
        shown("LOCK_ROLE", 150, (row, _) -> formatter.role(row)).essential();
        shown(
                        "LOCK_AGE",
                        84,
                        (row, nowNanos) -> row.single()
                                .map(single -> Formats.seconds(nowNanos - single.sinceNanos()))
                                .orElse(""))
                .alignedRight();
        shown(
                        "LOCK_USUAL",
                        150,
                        (row, _) -> row.share().isPresent()
                                ? formatter.share(row.share().getAsDouble())
                                : "")
                .alignedRight();
        shown("LOCK_DEATH", 160, formatter::ifItDies).alignedRight().essential();
        shown("WAITING", 66, (row, _) -> formatter.waiters(row)).alignedRight().essential();
        shown("LOCK_OTHERS", 160, (row, _) -> ClientFormatter.others(row.others()))
                .cutAtEnd();
        shown(
                        "LOCK_HOLDER",
                        170,
                        (row, _) -> row.holder()
                                .map(holder -> lookup.client(holder.address()))
                                .orElse(""))
                .cutInMiddle()
                .optional();
        shown(
                        "LOCK_TOKEN",
                        114,
                        (row, _) -> row.holder()
                                .map(holder -> Formats.unsigned(holder.fencingToken()))
                                .orElse(""))
                .styled("mono", "figure")
                .optional();
    }
}
