package io.ticketing.client;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Whether and when a session leaves its node for another one. On the client's loop. */
final class NodeSwitch {
    /** How long a node may refuse everything before another one is asked. */
    static final long MAX_REFUSING_MILLIS = 1_000;
    /** How long a node that is to be left has for the answers that it owes. */
    static final long LAST_ANSWERS_MILLIS = 200;

    private final EventLoop loop;
    private final Consumer<SessionEnd> leave;
    private boolean leaving;
    private @Nullable SessionEnd end;
    private @Nullable ScheduledFuture<?> timer;

    NodeSwitch(EventLoop loop, Consumer<SessionEnd> leave) {
        this.loop = loop;
        this.leave = leave;
    }

    boolean isLeaving() {
        return leaving;
    }

    /** The node refused: unless it serves soon it is left. It may be cut off from nodes that know better. */
    void leaveUnlessServed(SessionEnd reason) {
        if (end == null) {
            plan(reason, () -> leaveSoon(reason), MAX_REFUSING_MILLIS);
        }
    }

    /** The node serves, so there is no reason to leave it unless it sent us away. */
    void stay() {
        if (!leaving) {
            cancel();
        }
    }

    /** Takes no more requests: the node is left when it owes no answer, or soon. */
    void leaveSoon(SessionEnd reason) {
        if (!leaving) {
            cancel();
            leaving = true;
            plan(reason, () -> leave.accept(reason), LAST_ANSWERS_MILLIS);
        }
    }

    /** The node owes no answer at the moment. */
    void nothingOwed() {
        if (leaving && end != null) {
            leave.accept(end);
        }
    }

    private void plan(SessionEnd reason, Runnable next, long millis) {
        end = reason;
        timer = loop.schedule(next, millis, TimeUnit.MILLISECONDS);
    }

    /** Leaves no timer behind. */
    void cancel() {
        end = null;
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }
}
