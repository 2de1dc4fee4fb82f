package io.ticketing.client;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether and when the client closes its connection to one cluster node in order to connect to another. Use it
 * only on the client's event loop.
 */
final class NodeSwitch {
    /** How long a node may refuse all requests before the client tries another node. */
    static final long MAX_REFUSING_MILLIS = 1_000;
    /** How long the client waits for outstanding answers before it leaves a node. */
    static final long LAST_ANSWERS_MILLIS = 200;

    /**
     * A request that is sent up to this long after a postponed switch belongs to the same outage, however late its
     * refusal arrives.
     */
    private static final long SAME_OUTAGE_MILLIS = 5_000;

    private static final long NO_REQUEST = 0;

    private final EventLoop loop;
    private final Consumer<SessionEnd> leave;
    private boolean leaving;
    private long lastRequestOfOutage = NO_REQUEST;
    private @Nullable SessionEnd end;
    private @Nullable ScheduledFuture<?> timer;

    NodeSwitch(EventLoop loop, Consumer<SessionEnd> leave) {
        this.loop = loop;
        this.leave = leave;
    }

    boolean isLeaving() {
        return leaving;
    }

    /**
     * Schedules a switch away from a node that refused a request, because the node may be cut off from the rest of the
     * cluster. The switch is cancelled if the node serves a request first.
     *
     * @param requestId the id of the refused request; ids count up from 1
     * @param lastRequestId the id of the newest request that was sent
     * @param awaitsReply whether a request is unanswered. The node may have become the leader and queued that request,
     *     so the client then leaves only if the node refuses another request of the same outage
     */
    void leaveUnlessServed(SessionEnd reason, long requestId, LongSupplier lastRequestId, BooleanSupplier awaitsReply) {
        if (requestId <= lastRequestOfOutage) {
            leaveSoon(reason);
        } else if (end == null) {
            plan(reason, () -> leaveUnlessQueued(reason, lastRequestId, awaitsReply), MAX_REFUSING_MILLIS);
        }
    }

    private void leaveUnlessQueued(SessionEnd reason, LongSupplier lastRequestId, BooleanSupplier awaitsReply) {
        if (awaitsReply.getAsBoolean()) {
            lastRequestOfOutage = Long.MAX_VALUE;
            plan(reason, () -> endOutageWith(lastRequestId.getAsLong()), SAME_OUTAGE_MILLIS);
        } else {
            leaveSoon(reason);
        }
    }

    private void endOutageWith(long requestId) {
        cancel();
        lastRequestOfOutage = requestId;
    }

    /** Cancels a scheduled switch because the node has served a request. A switch that has already begun continues. */
    void stay() {
        if (!leaving) {
            cancel();
        }
    }

    /** Stops sending requests to the node, and leaves it when all answers have arrived or after a short delay. */
    void leaveSoon(SessionEnd reason) {
        if (!leaving) {
            cancel();
            leaving = true;
            plan(reason, () -> leave.accept(reason), LAST_ANSWERS_MILLIS);
        }
    }

    /**
     * Closes the connection now if a switch to another node has begun. Call this method when no reply is outstanding.
     */
    void onAllAnswered() {
        if (leaving && end != null) {
            leave.accept(end);
        }
    }

    private void plan(SessionEnd reason, Runnable next, long millis) {
        end = reason;
        timer = loop.schedule(next, millis, TimeUnit.MILLISECONDS);
    }

    /** Cancels the scheduled switch and its timer. */
    void cancel() {
        end = null;
        lastRequestOfOutage = NO_REQUEST;
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }
}
