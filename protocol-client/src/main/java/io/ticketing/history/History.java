package io.ticketing.history;

import java.util.List;

/**
 * A client history: the operations of some clients, in any order. It must include every client that used the same keys,
 * because a missing release would make the checker report a false violation.
 *
 * @param missed the number of later operations that were not kept. An operation that returned after the first of those
 *     was called has an unknown outcome here
 */
public record History(List<Operation> operations, long missed) {
    /** Copies the list. */
    public History {
        operations = List.copyOf(operations);
    }

    /** Returns a complete client history, in which no operation was missed. */
    public static History of(List<Operation> operations) {
        return new History(operations, 0);
    }
}
