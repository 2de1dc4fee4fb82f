package io.ticketing.app.table;

import io.ticketing.app.export.Cell;
import io.ticketing.app.export.Instants;
import io.ticketing.app.export.JsonRows;
import io.ticketing.app.export.Rows;
import io.ticketing.app.export.Sheet;
import io.ticketing.app.names.NamedFields;
import io.ticketing.app.names.Names;
import io.ticketing.app.words.Texts;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The columns of a table. A subclass describes each in a statement of its constructor, in the order of the export, and has the
 * titles in the strings beside it. After that it is read on any thread.
 *
 * @param <R> what a row is of
 */
public abstract class Columns<R> {
    private final List<Column<R>> all = new ArrayList<>();
    private List<String> screenOrder = List.of();

    /** A field of CSV and JSON. Its name is the same in every format and language, and promised to scripts. */
    protected final Column<R> field(String name, Function<R, Cell> value) {
        return field(name, (row, _) -> value.apply(row));
    }

    /** A field whose value depends on the time. */
    protected final Column<R> field(String name, BiFunction<R, Instants, Cell> value) {
        all.add(new Column<>(name, value));
        return all.getLast();
    }

    /** A column of the screen alone; see {@link Column#shown}. */
    protected final Column<R> shown(String id, double width, Column.Text<R> text) {
        return field("", (row, now) -> Cell.text(text.of(row, now.nowNanos()))).shown(id, width, text);
    }

    /** On the screen these come first, in this order, and all others behind them. */
    protected final void screenOrder(String... ids) {
        screenOrder = List.of(ids);
    }

    /** The strings beside the subclass. */
    public final Texts texts() {
        return Texts.beside(getClass());
    }

    /** Of a column or a group, in the language of the screen. */
    public final String title(String id) {
        return texts().text("column." + id);
    }

    /** Those of the screen, from the left. */
    public final List<Column<R>> onScreen() {
        return named(Column::id, screenOrder);
    }

    /** Those of the terminal, the ones with these headings first. */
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

    /** The screen's column of this id; to ask for another is a bug. */
    public final Column<R> get(String id) {
        return all.stream().filter(column -> column.id().equals(id)).findFirst().orElseThrow();
    }

    /** These rows as they stand at this instant, to be exported. */
    public final Sheet<R> sheet(List<R> rows, Instants now) {
        return sheet(Rows.of(rows), now);
    }

    /** Of a table that has no field which depends on the time. */
    public final Sheet<R> sheet(Rows<R> rows) {
        return sheet(rows, new Instants(0, 0));
    }

    private Sheet<R> sheet(Rows<R> rows, Instants now) {
        List<Sheet.Field<R>> fields = all.stream()
                .filter(column -> !column.name().isEmpty())
                .map(column -> new Sheet.Field<R>(column.name(), row -> column.value(row, now)))
                .toList();
        return new Sheet<>(fields, rows);
    }

    /** Makes rows into what commands print in JSON, with times in UTC. */
    public final Function<R, Map<String, Object>> json(Instants now, Names names) {
        Sheet<R> sheet = NamedFields.addTo(sheet(List.of(), now), names);
        JsonRows rows = new JsonRows(ZoneOffset.UTC);
        return row -> rows.printed(sheet, row);
    }
}
