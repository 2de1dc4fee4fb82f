package io.ticketing.app.insight.client;

import io.ticketing.app.names.Names;
import io.ticketing.observer.ObservedWaiter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A {@link Client} as views see it. One client may carry the requests of several threads, so two requests of one party need not come from
 * one thread. Immutable.
 *
 * @param number tells it from the other clients of the same server
 * @param address {@code host:port} of one of its requests; empty if no address is known
 * @param connection of that request; 0 when it is closed or unknown
 * @param owner of that request, unsigned
 * @param owners how many owners it has among the requests that hold or wait now
 * @param subject whose time line shows most of it
 */
public record Party(int number, String address, long connection, long owner, int owners, Subject subject) {

    /** Returns its name with the address, or its owner where no address is known. */
    public String name(Names names) {
        return address.isEmpty() ? Subjects.name(new Subject.OfOwner(owner)) : names.client(address);
    }

    /** Returns its host, or its owner where no address is known. A program has several ports, so sentences leave the port out. */
    public String host() {
        return address.isEmpty()
                ? Subjects.name(new Subject.OfOwner(owner))
                : Subject.hostOf(address).host();
    }

    /** Groups the waiters of a queue by client, and keeps the order of the queue. */
    public static List<List<ObservedWaiter>> group(List<ObservedWaiter> queue) {
        Clients clients = new Clients();
        return List.copyOf(queue.stream()
                .collect(Collectors.groupingBy(
                        waiter -> clients.of(waiter.address(), waiter.connection(), waiter.owner()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values());
    }
}
