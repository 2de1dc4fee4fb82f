package io.ticketing.history;

import java.util.List;

/**
 * A client history: the acquires and releases of some clients with their outcomes, in any order. It must include every
 * client that used the same keys, because a missing release would make the checker report a false violation.
 *
 * @param missed the number of later operations that were not kept. A kept operation that returned after the first
 *     missed one was called has an unknown outcome here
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
