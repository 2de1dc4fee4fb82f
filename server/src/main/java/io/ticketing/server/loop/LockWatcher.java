package io.ticketing.server.loop;

import io.ticketing.protocol.KeySet;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.LockState;

/**
 * Sees everything that happens to the lock table. Called on the loop, between a command and its replies: every method is
 * cheap, does not block and does not throw. A watcher cannot change anything.
 */
public interface LockWatcher {
    /** A command is about to be applied. Its effects follow before the next command. */
    default void onCommand(Command command, long nowNanos) {}

    /** A command did this. Called in the order in which it happened, before the reply is written. */
    default void onEffect(Effect effect, long nowNanos) {}

    /** Who holds and who waits is told by another state from now on: leadership came or went, a snapshot was loaded. */
    default void onStateReplaced(LockState after, long nowNanos) {}

    /** The leader's decision over these keys has come to this follower. */
    default void onReplicated(KeySet keys, long nowNanos) {}

    /** A connection has finished its handshake; its commands carry this number. */
    default void onConnectionOpened(ConnectionInfo connection, long nowNanos) {}

    /** A connection has closed; the effects of that come before this call. What it holds stays. */
    default void onConnectionClosed(ConnectionInfo connection, long nowNanos) {}
}
