package io.ticketing.server.loop;

import io.ticketing.protocol.KeySet;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.LockState;

/**
 * A read-only listener for everything that happens to the lock table. It is called on the loop thread before the
 * replies are sent, so every method must be cheap, must not block and must not throw.
 */
public interface LockWatcher {
    /** Called before a command is applied. Its effects follow before the next command. */
    default void onCommand(Command command, long nowNanos) {}

    /** Called for each effect, in order, before its reply is written. */
    default void onEffect(Effect effect, long nowNanos) {}

    /**
     * Called when another state replaces the current one, because leadership was gained or lost or a snapshot was
     * loaded.
     */
    default void onStateReplaced(LockState after, long nowNanos) {}

    /** Called when this follower has applied a decision of the leader about these keys. */
    default void onReplicated(KeySet keys, long nowNanos) {}

    /** Called when a connection has completed its handshake. Its commands carry the connection's number. */
    default void onConnectionOpened(ConnectionInfo connection, long nowNanos) {}

    /** Called when a connection has closed, after the effects of the disconnect. Its grants stay. */
    default void onConnectionClosed(ConnectionInfo connection, long nowNanos) {}
}
