package io.ticketing.lock;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.ticketing.client.ConnectionState;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Takes the changes of a connection off its thread, on which a listener that waits for the server would wait for itself. The thread
 * ends when idle, and is never shut down: closing is a change too.
 */
final class ConnectionListenerThread implements Consumer<ConnectionState> {
    private static final int MOST_KEPT = 64;

    private final Consumer<ConnectionState> listener;
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            1,
            1,
            1,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MOST_KEPT),
            new DefaultThreadFactory("ticketing-lock-connection", true),
            new ThreadPoolExecutor.DiscardOldestPolicy());

    ConnectionListenerThread(Consumer<ConnectionState> listener) {
        this.listener = listener;
        thread.allowCoreThreadTimeOut(true);
    }

    @Override
    public void accept(ConnectionState state) {
        thread.execute(() -> listener.accept(state));
    }
}
