package io.ticketing.app.console.views.events;

import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import java.util.List;

/**
 * The fields that all events of one request share. They need not be unique, because a client of wire protocol 0.3 may
 * repeat an owner id on one connection.
 *
 * @param ownerOrToken the owner id of an acquire, or the fencing token of a release
 */
record RequestIdentity(RequestType type, long connection, long ownerOrToken, List<Key> keys) {
    static RequestIdentity of(ReportedEvent event) {
        RequestType type = RequestType.of(event);
        long ownerOrToken = type == RequestType.ACQUIRE ? event.owner() : event.fencingToken();
        return new RequestIdentity(type, event.connection(), ownerOrToken, event.keys());
    }
}
