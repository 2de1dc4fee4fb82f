package io.ticketing.client;

import io.netty.channel.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The event loop, the opener of connections and the clock that a client uses. Tests can replace them.
 *
 * @param loop the only thread that accesses the client's state
 * @param nanoTime a monotonic clock that agrees with the loop's timers
 * @param fileReader runs the tasks that read files, which may block
 * @param onRequest gets the outcome of each request of a caller, on the loop, before the request is sent
 */
record ClientRuntime(
        EventLoop loop,
        Dialer dialer,
        LongSupplier nanoTime,
        Executor fileReader,
        Consumer<CompletableFuture<?>> onRequest) {
    long now() {
        return nanoTime.getAsLong();
    }
}
