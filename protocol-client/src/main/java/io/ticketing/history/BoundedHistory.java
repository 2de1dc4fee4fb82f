package io.ticketing.history;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Keeps the latest version of each recorded operation in memory, up to a fixed number of operations. Once the limit is
 * reached, further operations are only counted. The kept operations are therefore complete up to that moment, and can
 * be checked on their own. This class is thread-safe.
 */
public final class BoundedHistory implements Consumer<Operation> {
    private final int capacity;
    private final Map<Long, Operation> operations = new LinkedHashMap<>();
    private long missed;

    /** Creates an empty client history that keeps at most this many operations. */
    public BoundedHistory(int capacity) {
        this.capacity = capacity;
    }

    @Override
    public synchronized void accept(Operation operation) {
        boolean hasRoom = operations.size() < capacity || operations.containsKey(operation.id());
        if (missed == 0 && hasRoom) {
            operations.put(operation.id(), operation);
        } else if (operation.returnNanos() == Operation.OPEN) {
            missed++;
        }
    }

    /** Returns a copy of the operations kept so far. */
    public synchronized History history() {
        return new History(new ArrayList<>(operations.values()), missed);
    }
}
