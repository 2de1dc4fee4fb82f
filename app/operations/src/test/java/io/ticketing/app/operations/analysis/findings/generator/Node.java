package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.protocol.HostPort;
import org.jspecify.annotations.Nullable;

/** A single server or a cluster node. The object stays the same across restarts. */
final class Node {
    final int slot;
    final HostPort address;

    /** The running process, or null while the node is down. */
    @Nullable
    ServerProcess process;

    Route route = Route.OPEN;
    boolean hasDamagedReplica;
    long killedNanos;
    /** The node's last log index when it was killed. */
    long lastIndex;

    /** What happens to the console's packets on their way to the node. Clients are not affected. */
    enum Route {
        OPEN,
        REFUSED,
        DROPPED
    }

    Node(int slot) {
        this.slot = slot;
        this.address = new HostPort("10.0.0." + (slot + 1), HostPort.DEFAULT_CLIENT_PORT);
    }

    HostPort observer() {
        return address.observerByConvention();
    }
}
