package io.ticketing.app.learn.simulation.scene;

import io.ticketing.protocol.KeySet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a client knows, which may differ from the truth on the server.
 *
 * @param grants the grants that the client has received and not released
 * @param lastReply the reply to its latest request; empty until that reply arrives
 * @param value the value that it has last read from a resource
 * @param clockNanos its own clock; empty if the scenario gives it none
 */
public record ClientState(
        String name,
        Activity activity,
        List<Grant> grants,
        Optional<Content> lastReply,
        OptionalLong value,
        OptionalLong clockNanos) {
    /** What the client's program is doing. */
    public enum Activity {
        RUNNING,
        AWAITING_REPLY,
        PAUSED,
        DISCONNECTED
    }

    /**
     * A grant as its client sees it.
     *
     * @param leaseLeftNanos the rest of the lease by the client's own clock
     * @param isStale whether the grant has ended on the server
     */
    public record Grant(KeySet keys, long token, long leaseLeftNanos, boolean isStale) {}
}
