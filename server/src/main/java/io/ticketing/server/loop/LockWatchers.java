package io.ticketing.server.loop;

import io.ticketing.protocol.KeySet;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.LockState;
import java.util.Arrays;

/**
 * Forwards lock table events to all registered listeners, in the order in which the listeners were added. Use it only
 * on the loop thread.
 */
public final class LockWatchers implements LockWatcher {
    private LockWatcher[] watchers = {};

    public void add(LockWatcher watcher) {
        watchers = Arrays.copyOf(watchers, watchers.length + 1);
        watchers[watchers.length - 1] = watcher;
    }

    @Override
    public void onCommand(Command command, long nowNanos) {
        for (LockWatcher watcher : watchers) {
            watcher.onCommand(command, nowNanos);
        }
    }

    @Override
    public void onEffect(Effect effect, long nowNanos) {
        for (LockWatcher watcher : watchers) {
            watcher.onEffect(effect, nowNanos);
        }
    }

    @Override
    public void onStateReplaced(LockState after, long nowNanos) {
        for (LockWatcher watcher : watchers) {
            watcher.onStateReplaced(after, nowNanos);
        }
    }

    @Override
    public void onReplicated(KeySet keys, long nowNanos) {
        for (LockWatcher watcher : watchers) {
            watcher.onReplicated(keys, nowNanos);
        }
    }

    @Override
    public void onConnectionOpened(ConnectionInfo connection, long nowNanos) {
        for (LockWatcher watcher : watchers) {
            watcher.onConnectionOpened(connection, nowNanos);
        }
    }

    @Override
    public void onConnectionClosed(ConnectionInfo connection, long nowNanos) {
        for (LockWatcher watcher : watchers) {
            watcher.onConnectionClosed(connection, nowNanos);
        }
    }
}
