package io.ticketing.app.export;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Puts a table together, column by column.
 *
 * @param <R> what a row is of
 */
public final class Columns<R> {
    private final List<Sheet.Column<R>> columns = new ArrayList<>();

    /** With this column next. */
    public Columns<R> with(String name, Function<R, Cell> value) {
        columns.add(new Sheet.Column<>(name, value));
        return this;
    }

    /** The table of these rows. */
    public Sheet<R> over(List<R> rows) {
        return over(Rows.of(rows));
    }

    /** The table of these rows, however many there are. */
    public Sheet<R> over(Rows<R> rows) {
        return new Sheet<>(columns, rows);
    }
}
