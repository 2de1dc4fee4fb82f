package io.ticketing.app.console.views.blocking;

import io.ticketing.app.operations.analysis.statistics.blocking.Blocker;
import io.ticketing.app.operations.columns.Column;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.settings.names.ExportedNames;
import io.ticketing.app.operations.settings.names.NameLookup;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** The columns of the table of blockers and the clients that they block. */
final class BlockerColumns extends Columns<BlockerRow> {
    private final NameLookup lookup;

    /**
     * Creates the columns.
     *
     * @param shown supplies the displayed time
     */
    BlockerColumns(NameLookup lookup, Supplier<ClockMapping> shown) {
        this.lookup = lookup;
        field("kind", row -> new Cell.Text(row.kind().name()));
        field("depth", row -> new Cell.Whole(row.depth()));
        listed(
                        "client",
                        (row, _) -> row.isConvoyHolder()
                                ? Cell.NOTHING
                                : Cell.text(row.snapshot().name(new ExportedNames(lookup))))
                .shown("WHO", 256, (row, _) -> displayName(row))
                .cutInMiddle()
                .styled("who-cell");
        listed(
                "owner",
                (row, _) -> row.isConvoyHolder()
                        ? Cell.NOTHING
                        : new Cell.Unsigned(row.snapshot().owner()));
        field("key", row -> new Cell.OfKey(row.key()))
                .shown("KEYS", 270, (row, _) -> keys(row))
                .cutInMiddle()
                .styled("key-cell");
        field("waiting", row -> new Cell.Whole(row.waiting()))
                .shown("DIRECT", 76)
                .essential()
                .alignedRight();
        blockerColumn("waitingBehind", blocker -> new Cell.Whole(blocker.indirect()))
                .shown(
                        "INDIRECT",
                        84,
                        (row, _) -> row.isRoot() && row.blocker().indirect() > 0
                                ? Formats.count(row.blocker().indirect())
                                : "")
                .alignedRight();
        listed("causedMillis", (row, _) -> new Cell.Span(row.causedNanos()))
                .shown("CAUSED", 110)
                .essential()
                .styled("figure", "caused-cell");
        listed("since", (row, now) -> now.time(row.sinceNanos()))
                .shown(
                        "SINCE",
                        92,
                        (row, _) -> row.kind() == BlockerRow.Kind.UNLISTED
                                ? ""
                                : Formats.clockTime(shown.get().wallMillisAt(row.sinceNanos())))
                .alignedRight()
                .optional();
        blockerColumn("growing", blocker -> new Cell.Flag(blocker.isGrowing()))
                .shown(
                        "TREND",
                        96,
                        (row, _) -> row.isRoot() && row.blocker().isGrowing() ? texts().text("growing") : "")
                .optional();
        holderColumn(
                        "presence",
                        blocker -> new Cell.Text(blocker.holder().presence().name()))
                .shown("PRESENCE", 104, (row, _) -> presence("presence.", row))
                .essential()
                .withTooltip(row -> lookup.isOwn(row.snapshot().address()) ? "" : presence("presence.hint.", row));
        holderColumn("heldKeys", blocker -> new Cell.Whole(blocker.heldKeys()));
        blockerColumn("turns", blocker -> blocker.convoy()
                .<Cell>map(convoy -> new Cell.Whole(convoy.turns()))
                .orElse(Cell.NOTHING));
        blockerColumn("meanTurnMillis", blocker -> blocker.convoy()
                .<Cell>map(convoy -> new Cell.Span(convoy.meanTurnNanos()))
                .orElse(Cell.NOTHING));
        screenOrder("WHO", "KEYS", "PRESENCE", "DIRECT", "INDIRECT", "TREND", "CAUSED");
    }

    private Column<BlockerRow> blockerColumn(String name, Function<Blocker, Cell> value) {
        return field(name, row -> row.isRoot() ? value.apply(row.blocker()) : Cell.NOTHING);
    }

    private Column<BlockerRow> holderColumn(String name, Function<Blocker, Cell> value) {
        return field(name, row -> row.isHolder() ? value.apply(row.blocker()) : Cell.NOTHING);
    }

    private Column<BlockerRow> listed(String name, BiFunction<BlockerRow, ClockMapping, Cell> value) {
        return field(name, (row, now) -> row.kind() == BlockerRow.Kind.UNLISTED ? Cell.NOTHING : value.apply(row, now));
    }

    private String displayName(BlockerRow row) {
        return switch (row.kind()) {
            case HOLDER, VICTIM -> row.snapshot().name(lookup);
            case CONVOY, KEY -> lookup.key(row.key());
            case UNLISTED -> texts().text("unlisted");
        };
    }

    private String keys(BlockerRow row) {
        int held = row.blocker().heldKeys();
        return switch (row.kind()) {
            case HOLDER -> held <= 1 ? lookup.key(row.key()) : texts().text("keys", lookup.key(row.key()), held - 1);
            case CONVOY -> texts().text("convoy");
            case KEY, VICTIM, UNLISTED -> "";
        };
    }

    private String presence(String stem, BlockerRow row) {
        return row.isHolder() ? texts().text(stem + row.blocker().holder().presence()) : "";
    }
}
