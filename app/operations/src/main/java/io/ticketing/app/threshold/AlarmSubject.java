package io.ticketing.app.threshold;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;

/** What an alarm is about. */
public sealed interface AlarmSubject {
    /** A key. */
    record OfKey(Key key) implements AlarmSubject {}

    /**
     * A node, or the only server.
     *
     * @param client where requests to it go
     */
    record OfNode(HostPort client) implements AlarmSubject {}

    /** The server or the cluster as a whole. */
    record OfServer() implements AlarmSubject {}
}
