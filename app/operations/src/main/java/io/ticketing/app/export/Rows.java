package io.ticketing.app.export;

import io.ticketing.problem.Problem;
import java.io.IOException;
import java.util.List;

/**
 * Rows that are gone through one after the other, since there may be more than memory holds.
 *
 * @param <R> what a row is of
 */
@FunctionalInterface
public interface Rows<R> {
    /**
     * Hands each row to the taker, in order.
     *
     * @throws IOException what the taker threw
     */
    void forEach(Taker<? super R> taker) throws IOException;

    /** Takes one row after the other. */
    @FunctionalInterface
    interface Taker<R> {
        /**
         * Takes the next row.
         *
         * @throws IOException to be given no more
         */
        void take(R row) throws IOException;

        /**
         * Asked now and then while it takes long to find the next row.
         *
         * @throws IOException to be given no more
         */
        default void goOn() throws IOException {}

        /** Some rows cannot be had, for this reason, in a sentence. */
        default void leaveOut(Problem problem) {}
    }

    /** These, as they are now. */
    static <R> Rows<R> of(List<R> rows) {
        List<R> copy = List.copyOf(rows);
        return taker -> {
            for (R row : copy) {
                taker.take(row);
            }
        };
    }
}
