package io.ticketing.app.operations.output.export;

/**
 * The content of a table at the time when this snapshot was taken. Computing the table may be slow, and can be done on
 * any thread.
 */
@FunctionalInterface
public interface TableSnapshot {
    /** Computes the table. */
    Sheet<?> sheet();
}
