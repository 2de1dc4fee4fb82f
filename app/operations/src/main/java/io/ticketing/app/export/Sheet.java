package io.ticketing.app.export;

import io.ticketing.problem.Problem;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;

/**
 * A table to be written: its values are worked out row by row while it is, so the rows must not change. Immutable.
 *
 * @param <R> what a row is of
 */
public record Sheet<R>(List<Field<R>> fields, Rows<R> rows) implements TableSnapshot {
    /**
     * A field.
     *
     * @param name the same in every format and language, so that scripts can rely on it
     */
    public record Field<R>(String name, Function<R, Cell> value) {}

    /** Of these fields and rows. */
    public Sheet {
        fields = List.copyOf(fields);
    }

    @Override
    public Sheet<R> sheet() {
        return this;
    }

    /** The same; each row is counted before it is written. */
    Sheet<R> countedBy(RowCount count) {
        return new Sheet<>(fields, taker -> rows.forEach(new Counted<>(count, taker)));
    }

    /** Counts what another one takes. */
    private record Counted<R>(RowCount count, Rows.Taker<? super R> taker) implements Rows.Taker<R> {
        @Override
        public void take(R row) throws IOException {
            count.next();
            taker.take(row);
        }

        @Override
        public void goOn() throws IOException {
            count.goOn();
        }

        @Override
        public void leaveOut(Problem problem) {
            count.leaveOut(problem);
        }
    }

    List<String> names() {
        return fields.stream().map(Field::name).toList();
    }

    /** Hands on the cells of each row, in order. */
    void forEach(Rows.Taker<List<Cell>> taker) throws IOException {
        rows.forEach(row -> taker.take(
                fields.stream().map(field -> field.value().apply(row)).toList()));
    }
}
