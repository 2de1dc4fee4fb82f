package io.ticketing.client;

import io.netty.channel.EventLoop;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * The event loop, the opener of connections and the clock that a client uses. Tests can replace them.
 *
 * @param loop the only thread that accesses the client's state
 * @param nanoTime a monotonic clock that agrees with the loop's timers
 * @param fileReader runs the tasks that read files, which may block
 */
record ClientRuntime(EventLoop loop, Dialer dialer, LongSupplier nanoTime, Executor fileReader) {
    long now() {
        return nanoTime.getAsLong();
    }
}
