package io.ticketing.server.relay;

import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The replies that the relay itself owes to one client. They can be written at any time, because the relay holds a
 * reply of the server back until its frame is complete.
 */
final class OwnReplies {
    private static final int MAX_OUTSTANDING = 1_024;

    private final EventLoop thread;
    private final ClientOutput output;
    private final Set<Future<?>> timers = new HashSet<>();

    OwnReplies(EventLoop thread, ClientOutput output) {
        this.thread = thread;
        this.output = output;
    }

    boolean hasSpace() {
        return timers.size() < MAX_OUTSTANDING && output.hasSpace();
    }

    void sendAfter(Duration delay, Supplier<ByteBuf> frame) {
        if (delay.isPositive()) {
            Future<?> timer = thread.schedule(() -> send(frame.get()), delay.toNanos(), TimeUnit.NANOSECONDS);
            timers.add(timer);
            var _ = timer.addListener(_ -> timers.remove(timer));
        } else {
            send(frame.get());
        }
    }

    private void send(ByteBuf frame) {
        output.write(frame);
        output.flush();
    }

    void discard() {
        List.copyOf(timers).forEach(timer -> timer.cancel(false));
    }
}
