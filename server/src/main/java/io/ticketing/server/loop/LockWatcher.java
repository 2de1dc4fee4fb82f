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
    /**
     * Called before a command is applied. The command's results are reported to {@link #onEffect} before the next
     * command.
     */
    default void onCommand(Command command, long nowNanos) {}

    /**
     * Called for each result of a command (such as a grant or a timeout), in order, before the client's reply is
     * written.
     */
    default void onEffect(Effect effect, long nowNanos) {}

    /**
     * Called when all holders and waiters are replaced at once, because leadership was gained or lost or a snapshot was
     * loaded.
     */
    default void onStateReplaced(LockState after, long nowNanos) {}

    /** Called when this follower has applied a log entry that starts or ends a grant of these keys. */
    default void onReplicated(KeySet keys, long nowNanos) {}

    /** Called when a connection has completed its handshake. Its commands carry the connection's number. */
    default void onConnectionOpened(ConnectionInfo connection, long nowNanos) {}

    /** Called when a connection has closed, after its waiters were removed. The locks that it holds stay granted. */
    default void onConnectionClosed(ConnectionInfo connection, long nowNanos) {}
}
