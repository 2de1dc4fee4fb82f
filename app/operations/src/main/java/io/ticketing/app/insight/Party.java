package io.ticketing.app.insight;

import io.ticketing.app.names.Names;
import io.ticketing.observer.ObservedWaiter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Somebody who holds or waits: all requests that share an owner or a connection, or whose owners are of one client's series.
 * One client may carry the requests of several workers, so that two requests of one party need not be of one worker.
 *
 * @param number tells it from others of the same graph
 * @param address of the client, {@code host:port}, of one of its requests
 * @param connection of that request, 0 when it is gone
 * @param owner of that request, unsigned
 * @param owners how many owners it has among the requests that hold or wait now
 */
public record Party(int number, String address, long connection, long owner, int owners) {
    /** Whose time line shows most of it: its series of owners, or else its connection. */
    public Subject subject() {
        Subject.OfOwner ofOwner = new Subject.OfOwner(owner);
        return ofOwner.isSeries() || connection == 0 ? ofOwner : new Subject.OfConnection(connection, address);
    }

    /** As it may be shown; by its owner where the server knows no address. */
    public String name(Names names) {
        return address.isEmpty() ? Subjects.name(subject()) : names.client(address);
    }

    /** The waiters of a queue client by client, all in the order of the queue. */
    public static List<List<ObservedWaiter>> group(List<ObservedWaiter> queue) {
        Parties parties = new Parties();
        queue.forEach(waiter -> parties.join(waiter.owner(), waiter.connection()));
        return List.copyOf(queue.stream()
                .collect(Collectors.groupingBy(
                        waiter -> parties.of(waiter.owner(), waiter.connection(), waiter.address()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values());
    }
}
