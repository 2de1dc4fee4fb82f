package io.ticketing.server.relay;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/** Writes to a client in order. Whatever follows a delayed reply waits behind it, including the end of the stream. */
final class ClientOutput {
    private static final int MAX_HELD_BYTES = 64 * 1_024;

    private final Channel client;
    private final Runnable onSpaceFreed;
    private final Queue<Step> held = new ArrayDeque<>();
    private int heldBytes;

    private static final class Step {
        final Runnable action;
        boolean isDue;

        Step(Runnable action, boolean isDue) {
            this.action = action;
            this.isDue = isDue;
        }
    }

    ClientOutput(Channel client, Runnable onSpaceFreed) {
        this.client = client;
        this.onSpaceFreed = onSpaceFreed;
    }

    void write(ByteBuf bytes) {
        if (!bytes.isReadable() || !client.isActive()) {
            bytes.release();
        } else if (held.isEmpty()) {
            var _ = client.write(bytes, client.voidPromise());
        } else {
            hold(bytes, true);
        }
    }

    void writeAfter(Duration delay, ByteBuf bytes) {
        Step step = hold(bytes, false);
        Runnable becomeDue = () -> {
            step.isDue = true;
            runDueSteps();
        };
        var _ = client.eventLoop().schedule(becomeDue, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Holds a copy, because a small slice would keep a whole read buffer from being reused. */
    private Step hold(ByteBuf bytes, boolean isDue) {
        byte[] copy = ByteBufUtil.getBytes(bytes);
        bytes.release();
        heldBytes += copy.length;
        Step step = new Step(
                () -> {
                    heldBytes -= copy.length;
                    var _ = client.write(Unpooled.wrappedBuffer(copy), client.voidPromise());
                },
                isDue);
        held.add(step);
        return step;
    }

    /** Runs the action as soon as no earlier bytes are held back. */
    void afterHeld(Runnable action) {
        if (held.isEmpty()) {
            action.run();
        } else {
            held.add(new Step(action, true));
        }
    }

    private void runDueSteps() {
        while (!held.isEmpty() && held.element().isDue) {
            held.remove().action.run();
        }
        flush();
        onSpaceFreed.run();
    }

    void flush() {
        client.flush();
    }

    boolean hasSpace() {
        return client.isWritable() && heldBytes < MAX_HELD_BYTES;
    }

    void discardHeld() {
        held.clear();
        heldBytes = 0;
    }
}
