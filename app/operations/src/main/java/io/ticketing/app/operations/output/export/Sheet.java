package io.ticketing.app.operations.output.export;

import io.ticketing.problem.Problem;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;

/**
 * A table to be exported. Its cells are computed row by row during the export, so the rows must not change. Instances
 * are immutable.
 *
 * @param <R> the type of a row
 */
public record Sheet<R>(List<Field<R>> fields, RowSource<R> source) implements TableSnapshot {
    /**
     * A column of the table.
     *
     * @param name the column's name, which is the same in every format and language so that scripts can rely on it
     */
    public record Field<R>(String name, Function<R, Cell> value, Place place) {
        public Field(String name, Function<R, Cell> value) {
            this(name, value, Place.BEFORE_NAMES);
        }
    }

    /** Where a column stands among those that an export adds. Released columns must keep their positions in CSV files. */
    public enum Place {
        BEFORE_NAMES,
        /** After the columns for services and teams, but before those for the names of client tokens. */
        AFTER_NAMES,
        LAST
    }

    public Sheet {
        fields = List.copyOf(fields);
    }

    @Override
    public Sheet<R> sheet() {
        return this;
    }

    /** Returns a copy of this table that counts each row before it is written. */
    Sheet<R> countedBy(RowCounter count) {
        return new Sheet<>(fields, consumer -> source.forEach(new Counted<>(count, consumer)));
    }

    /** Counts the rows that it passes on. */
    private record Counted<R>(RowCounter count, RowSource.RowConsumer<? super R> consumer)
            implements RowSource.RowConsumer<R> {
        @Override
        public void accept(R row) throws IOException {
            count.next();
            consumer.accept(row);
        }

        @Override
        public void leaveOut(Problem problem) {
            count.leaveOut(problem);
        }
    }

    List<String> names() {
        return fields.stream().map(Field::name).toList();
    }

    /** Passes the cells of each row to the consumer, in order. */
    void forEach(RowSource.RowConsumer<List<Cell>> consumer) throws IOException {
        source.forEach(row -> consumer.accept(
                fields.stream().map(field -> field.value().apply(row)).toList()));
    }
}
