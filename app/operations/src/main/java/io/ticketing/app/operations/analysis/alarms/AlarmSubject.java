package io.ticketing.app.operations.analysis.alarms;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;

/** The key, node or server that an alarm is about. */
public sealed interface AlarmSubject {
    record OfKey(Key key) implements AlarmSubject {}

    /**
     * A node of a cluster, or a single server.
     *
     * @param client its client address
     */
    record OfNode(HostPort client) implements AlarmSubject {}

    /** The server or the cluster as a whole. */
    record OfServer() implements AlarmSubject {}
}
