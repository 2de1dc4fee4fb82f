package io.ticketing.app.operations.columns;

import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.JsonLinesWriter;
import io.ticketing.app.operations.output.export.RowSource;
import io.ticketing.app.operations.output.export.Sheet;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NamedFields;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Defines the columns of a table. A subclass declares each column in its constructor, in export order, and keeps the
 * titles in its package's {@code strings.properties} and its translations. After construction, any thread may read an
 * instance.
 *
 * @param <R> the type of a row
 */
public abstract class Columns<R> {
    private final List<Column<R>> all = new ArrayList<>();
    private List<String> screenOrder = List.of();

    /**
     * Adds a column that is exported to CSV and JSON. Its name is the same in every format and language, and must not
     * change because scripts rely on it.
     */
    protected final Column<R> field(String name, Function<R, Cell> value) {
        return field(name, (row, _) -> value.apply(row));
    }

    /** Adds an exported column whose value depends on the current time. */
    protected final Column<R> field(String name, BiFunction<R, ClockMapping, Cell> value) {
        all.add(new Column<>(name, value));
        return all.getLast();
    }

    /** Adds a column that appears only on the screen. See {@link Column#shown}. */
    protected final Column<R> shown(String id, double width, Column.Text<R> text) {
        return field("", (row, now) -> Cell.text(text.of(row, now.nowNanos()))).shown(id, width, text);
    }

    /** Puts these columns first on the screen, in this order. The other columns follow them. */
    protected final void screenOrder(String... ids) {
        screenOrder = List.of(ids);
    }

    /** Returns the translated texts of the subclass's package. */
    public final Texts texts() {
        return Texts.forPackageOf(getClass());
    }

    /** Returns the title of a column or group in the user's language. */
    public final String title(String id) {
        return texts().text("column." + id);
    }

    /** Returns the columns for the screen, from left to right. */
    public final List<Column<R>> onScreen() {
        return named(Column::id, screenOrder);
    }

    /** Returns the columns for the terminal, starting with those that have the given headings. */
    public final List<Column<R>> inTerminal(String... first) {
        return named(Column::heading, List.of(first));
    }

    private List<Column<R>> named(Function<Column<R>, String> name, List<String> first) {
        Comparator<String> places =
                Comparator.comparingInt(one -> first.contains(one) ? first.indexOf(one) : first.size());
        return all.stream()
                .filter(column -> !name.apply(column).isEmpty())
                .sorted(Comparator.comparing(name, places))
                .toList();
    }

    /** Returns the screen column with this id, which must exist. */
    public final Column<R> get(String id) {
        return all.stream().filter(column -> column.id().equals(id)).findFirst().orElseThrow();
    }

    /** Returns an exportable table of these rows, with their values at this instant. */
    public final Sheet<R> sheet(List<R> rows, ClockMapping now) {
        return sheet(RowSource.of(rows), now);
    }

    /** Returns an exportable table of these rows. Use this method only if no column depends on the current time. */
    public final Sheet<R> sheet(RowSource<R> source) {
        return sheet(source, new ClockMapping(0, 0));
    }

    private Sheet<R> sheet(RowSource<R> source, ClockMapping now) {
        List<Sheet.Field<R>> fields = all.stream()
                .filter(column -> !column.name().isEmpty())
                .map(column -> new Sheet.Field<R>(column.name(), row -> column.value(row, now), column.place()))
                .toList();
        return new Sheet<>(fields, source);
    }

    /** Returns a function that converts a row to the JSON object that commands print, with times in UTC. */
    public final Function<R, Map<String, Object>> json(ClockMapping now, NameLookup lookup) {
        Sheet<R> sheet = NamedFields.addTo(sheet(List.of(), now), lookup);
        JsonLinesWriter writer = new JsonLinesWriter(ZoneOffset.UTC);
        return row -> writer.commandJson(sheet, row);
    }
}
