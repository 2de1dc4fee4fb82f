package io.ticketing.app.console.pages.recordings;

import io.ticketing.app.operations.columns.Column;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.columns.KeyColumns;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.recording.compare.KeyPair;
import io.ticketing.observer.ReportedKey;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The columns that compare the keys of two recordings at the same offset from their starts. */
final class KeyPairColumns extends Columns<KeyPair> {

    KeyPairColumns() {
        field("key", pair -> new Cell.OfKey(pair.key()))
                .shown("key", 170)
                .styled("key-cell")
                .cutInMiddle();
        side("shown", ".a", KeyPair::first);
        side("other", ".b", KeyPair::second);
        shown("differs", 140, (pair, _) -> differences(pair)).essential();
    }

    /** Adds the columns of one recording. The suffix keeps their ids apart from those of the other recording. */
    private void side(String group, String suffix, Function<KeyPair, Optional<ReportedKey>> side) {
        shown("state" + suffix, 80, (pair, _) -> state(side.apply(pair))).under(group);
        like(KeyColumns.ALL.get("TOKEN"), "token" + suffix, 70, side)
                .styled("figure", "mono")
                .under(group);
        like(KeyColumns.ALL.get("WAITERS"), "waiters" + suffix, 70, side)
                .alignedRight()
                .under(group);
    }

    private Column<KeyPair> like(
            Column<ReportedKey> column, String id, double width, Function<KeyPair, Optional<ReportedKey>> side) {
        Column.Text<KeyPair> text = (pair, now) ->
                side.apply(pair).map(key -> column.text(key, now)).orElse("");
        Comparator<ReportedKey> order = Comparator.nullsFirst(column.order(true, 0));
        return shown(id, width, text)
                .sorted(Comparator.comparing(pair -> side.apply(pair).orElse(null), order));
    }

    private String state(Optional<ReportedKey> key) {
        return texts().text(key.map(there -> "state." + there.holding()).orElse("state.none"));
    }

    private String differences(KeyPair pair) {
        return pair.differences().stream()
                .map(difference -> texts().text("differs." + difference))
                .collect(Collectors.joining(", "));
    }
}
