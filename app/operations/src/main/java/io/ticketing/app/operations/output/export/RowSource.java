package io.ticketing.app.operations.output.export;

import io.ticketing.problem.Problem;
import java.io.IOException;
import java.util.List;

/**
 * A source of rows that are streamed one at a time, because they may not all fit in memory.
 *
 * @param <R> the type of a row
 */
@FunctionalInterface
public interface RowSource<R> {
    /**
     * Passes each row to the consumer, in order.
     *
     * @throws IOException if the consumer throws it
     */
    void forEach(RowConsumer<? super R> consumer) throws IOException;

    /** Receives the rows one at a time. */
    @FunctionalInterface
    interface RowConsumer<R> {
        /**
         * Receives the next row.
         *
         * @throws IOException to stop the iteration
         */
        void accept(R row) throws IOException;

        /** Reports why some rows are unavailable. */
        default void leaveOut(Problem problem) {}
    }

    /** Returns a source with a copy of these rows. */
    static <R> RowSource<R> of(List<R> rows) {
        List<R> copy = List.copyOf(rows);
        return consumer -> {
            for (R row : copy) {
                consumer.accept(row);
            }
        };
    }
}
