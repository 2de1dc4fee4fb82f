package io.ticketing.lock;

import static io.ticketing.lock.LockRequest.SECOND_NANOS;
import static io.ticketing.lock.LockRequest.secondsRoundedUp;

import io.ticketing.client.AcquireRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.client.WireTap;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Estimates how much is left of the lease that one acquire is granted. {@link Locks} does this by itself. A program that uses a {@link
 * TicketingClient} directly passes an estimate as the tap of its acquire, and calls {@link #stop} when the outcome has come. Safe for
 * any thread.
 *
 * <p>A reply does not say when the server granted the lock. That was no earlier than the request was sent, and no later than the end
 * of its wait. Within these bounds the lease is counted from 250 ms before the grant arrived or, if this process was paused shortly
 * before, from the start of that pause. Two things cannot be seen from here, and make the estimate too long: a network that delays a
 * waiter's grant by more than 250 ms, and a pause during which all clocks of the machine stand still.
 */
public final class LeaseEstimate implements WireTap {
    /** What is allowed for a grant's way from the server. It also covers a pause that is too short to be noticed. */
    private static final long TRANSIT_NANOS = PauseWatch.MIN_PAUSE_NANOS;

    /** The longest time between two retransmissions of TCP on Linux. */
    private static final long MAX_RETRANSMISSION_NANOS = TimeUnit.SECONDS.toNanos(120);

    private final PauseWatch pauses;
    private final PauseWatch.Listener listener = this::paused;
    private final long leaseNanos;
    private final long waitEndNanos;

    private long sentNanos;
    private boolean hasPaused;
    private long pauseStartNanos;
    /** A grant that arrives until then may have been made during the pause. */
    private long doubtEndNanos;

    private boolean isStopped;
    private long leaseStartNanos;

    private LeaseEstimate(PauseWatch pauses, int waitSeconds, int leaseSeconds) {
        this.pauses = pauses;
        this.leaseNanos = leaseSeconds * SECOND_NANOS;
        this.sentNanos = pauses.clock.nanoTime();
        this.waitEndNanos = sentNanos + waitSeconds * SECOND_NANOS;
        this.leaseStartNanos = sentNanos;
    }

    /** Starts to watch for pauses, on a daemon thread. Call it just before the request is handed to the client. */
    public static LeaseEstimate start(AcquireRequest request) {
        return start(SharedWatch.PAUSES, request.waitSeconds(), request.leaseSeconds());
    }

    static LeaseEstimate start(PauseWatch pauses, int waitSeconds, int leaseSeconds) {
        LeaseEstimate estimate = new LeaseEstimate(pauses, waitSeconds, leaseSeconds);
        pauses.add(estimate.listener);
        return estimate;
    }

    @Override
    public void sent(byte[] frame) {
        long now = pauses.check();
        synchronized (this) {
            sentNanos = now;
            hasPaused = false;
        }
    }

    @Override
    public void received(byte[] frame) {}

    /**
     * A suspended machine receives nothing, and the server's TCP doubles the time between its retransmissions. So a grant from the
     * pause can arrive as long after the pause as the pause has lasted.
     */
    private synchronized void paused(long fromNanos, long toNanos) {
        long doubtEnd = toNanos + Math.min(toNanos - fromNanos, MAX_RETRANSMISSION_NANOS) + TRANSIT_NANOS;
        if (!isInDoubt(fromNanos)) {
            hasPaused = true;
            pauseStartNanos = fromNanos;
            doubtEndNanos = doubtEnd;
        } else if (doubtEnd - doubtEndNanos > 0) {
            doubtEndNanos = doubtEnd;
        }
    }

    private boolean isInDoubt(long nanos) {
        return hasPaused && doubtEndNanos - nanos >= 0;
    }

    /** Notes that the outcome has just come, whatever it is, and stops watching for pauses. Further calls do nothing. */
    public void stop() {
        long now = pauses.check();
        pauses.remove(listener);
        synchronized (this) {
            if (!isStopped) {
                isStopped = true;
                hasPaused = isInDoubt(now);
                long earliestNanos = (hasPaused ? pauseStartNanos : now) - TRANSIT_NANOS;
                long longestWaitNanos = secondsRoundedUp(Math.max(0, waitEndNanos - sentNanos)) * SECOND_NANOS;
                leaseStartNanos = sentNanos + Math.min(Math.max(0, earliestNanos - sentNanos), longestWaitNanos);
            }
        }
    }

    /** What is left of the lease now, or zero. Until {@link #stop} is called, the lease is counted from {@link #start}. */
    public synchronized Duration remaining() {
        return Duration.ofNanos(Math.max(0, leaseStartNanos + leaseNanos - pauses.clock.nanoTime()));
    }

    /**
     * Whether work may begin under the grant. It may not if the lease has ended, or if a pause may have used up more than half of it.
     * Release such a grant, and ask again.
     */
    public synchronized boolean isUsable() {
        return remaining().toNanos() > (hasPaused ? leaseNanos / 2 : 0);
    }

    /** Is loaded only by programs that make estimates themselves. */
    private static final class SharedWatch {
        static final PauseWatch PAUSES = new PauseWatch(new SystemScheduler());
    }
}
