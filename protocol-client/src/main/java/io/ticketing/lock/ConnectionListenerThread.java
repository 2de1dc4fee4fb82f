package io.ticketing.lock;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.ticketing.client.ConnectionState;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the connection listener on a separate thread. On the I/O thread, a listener that waits for the server would
 * deadlock. The thread ends when it is idle. It is never shut down, because it must also report that the client was
 * closed.
 */
final class ConnectionListenerThread implements Consumer<ConnectionState> {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionListenerThread.class);
    private static final int MAX_KEPT = 64;

    private final Consumer<ConnectionState> listener;
    /** With no core thread, every task goes through the queue, which keeps the tasks in order. */
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_KEPT),
            new DefaultThreadFactory("ticketing-lock-connection", true),
            new ThreadPoolExecutor.DiscardOldestPolicy());

    ConnectionListenerThread(Consumer<ConnectionState> listener) {
        this.listener = listener;
    }

    @Override
    public void accept(ConnectionState state) {
        thread.execute(() -> notifyListener(state));
    }

    private void notifyListener(ConnectionState state) {
        try {
            listener.accept(state);
        } catch (RuntimeException ofListener) {
            LOG.warn("The connection listener threw an exception for the state {}.", state, ofListener);
        }
    }
}
