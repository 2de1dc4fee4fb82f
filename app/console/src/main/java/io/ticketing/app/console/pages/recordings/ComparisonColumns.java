package io.ticketing.app.console.pages.recordings;

import io.ticketing.app.operations.columns.Column;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.recording.compare.Totals;
import io.ticketing.protocol.KeyText;
import java.time.Duration;
import java.util.Comparator;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The columns that compare two recordings key by key over their full length. Each statistic of the displayed recording
 * (A) is next to that of the other one (B).
 */
final class ComparisonColumns extends Columns<ComparisonRow> {

    ComparisonColumns() {
        field("key", row -> row.key().<Cell>map(Cell.OfKey::new).orElse(Cell.NOTHING))
                .shown("key", 170, (row, _) -> row.key().map(KeyText::escaped).orElse(texts().text("compare.all")))
                .styled("key-cell")
                .cutInMiddle();
        pair("grants", Totals::grants, Formats::count);
        pair("timeouts", Totals::timeOuts, Formats::count);
        pair("busy", Totals::busy, Formats::count);
        pair("expiries", Totals::expiries, Formats::count);
        pair("wait50", Totals::waitP50Millis, ComparisonColumns::duration);
        pair("wait99", Totals::waitP99Millis, ComparisonColumns::duration);
        pair("hold50", Totals::holdP50Millis, ComparisonColumns::duration);
        pair("hold99", Totals::holdP99Millis, ComparisonColumns::duration);
        Stream.of("wait50.a", "wait50.b", "hold50.a", "hold50.b").map(this::get).forEach(Column::optional);
    }

    private static String duration(long millis) {
        return Formats.duration(Duration.ofMillis(millis));
    }

    private void pair(String group, ToLongFunction<Totals> figure, LongFunction<String> words) {
        side(group + ".a", row -> figure.applyAsLong(row.shown()), words).under(group);
        side(group + ".b", row -> figure.applyAsLong(row.other()), words).under(group);
    }

    private Column<ComparisonRow> side(String id, ToLongFunction<ComparisonRow> figure, LongFunction<String> words) {
        return shown(id, 44, (row, _) -> words.apply(figure.applyAsLong(row)))
                .alignedRight()
                .sorted(Comparator.comparingLong(figure));
    }
}
