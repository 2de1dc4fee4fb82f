package io.ticketing.server.observer;

import com.google.protobuf.ByteString;
import io.ticketing.observer.proto.Event;
import io.ticketing.observer.proto.EventFilter;
import io.ticketing.observer.proto.Row;
import java.util.HashSet;
import java.util.Set;

/**
 * A subscriber's event filter. An empty set matches everything. This record is immutable.
 *
 * @param rows the wanted cases of the lock specification in {@code docs/matrix.md}, such as A1
 */
record EventSelection(Set<Row> rows, Set<ByteString> keys, ByteString keyPrefix) {
    static EventSelection of(EventFilter filter) {
        return new EventSelection(
                new HashSet<>(filter.getRowsList()), new HashSet<>(filter.getKeysList()), filter.getKeyPrefix());
    }

    boolean matches(Event event) {
        return (rows.isEmpty() || rows.contains(event.getRow()))
                && ((keys.isEmpty() && keyPrefix.isEmpty())
                        || event.getKeysList().stream().anyMatch(this::matches));
    }

    private boolean matches(ByteString key) {
        return (keys.isEmpty() || keys.contains(key)) && key.startsWith(keyPrefix);
    }
}
