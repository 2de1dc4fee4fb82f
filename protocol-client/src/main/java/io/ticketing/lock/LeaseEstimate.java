package io.ticketing.lock;

import static io.ticketing.lock.LockRequest.SECOND_NANOS;
import static io.ticketing.lock.LockRequest.secondsRoundedUp;

import io.ticketing.client.AcquireRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.client.WireTap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Estimates how much of a grant's lease is left. One estimate belongs to one acquire. {@link Locks} makes its own estimates. If you use a
 * {@link TicketingClient} directly, call {@link #start}, pass the estimate as the {@link WireTap} of the acquire, and call {@link #stop}
 * as soon as the outcome arrives. Safe for any thread.
 *
 * <p>A reply does not say when the server granted the lock. That was no earlier than the request was sent, and no later than the end
 * of its wait. Within these bounds the lease is counted from 250 ms before the grant arrived or, if this process was paused shortly
 * before, from the start of that pause. Three things cannot be seen from here, and make the estimate too long: a network that delays a
 * waiter's grant by more than 250 ms, a pause during which all clocks of the machine stand still, and a stall of the client's I/O thread
 * alone, as when a callback or a logger blocks it.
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

    /** A grant that arrives until the end of the doubt may have been made during the pause. */
    private record Pause(long startNanos, long doubtEndNanos) {}

    /** The oldest comes first, and the doubt of each ends later than that of the one before. */
    private final List<Pause> recentPauses = new ArrayList<>();

    private long sentNanos;
    private boolean isStopped;
    private long leaseStartNanos;
    /** When the pause began that the lease is counted from, if there is one. */
    private OptionalLong pausedSinceNanos = OptionalLong.empty();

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
            recentPauses.clear();
        }
    }

    @Override
    public void received(byte[] frame) {}

    /**
     * A suspended machine receives nothing, and the server's TCP doubles the time between its retransmissions. So a grant from the
     * pause can arrive as long after the pause as the pause has lasted. Only time in which the process runs uses up that doubt. A later
     * pause therefore postpones the end of an earlier doubt but does not renew it, and a series of short pauses does not add up.
     */
    private synchronized void paused(long fromNanos, long toNanos) {
        long lengthNanos = toNanos - fromNanos;
        forgetDoubtsBefore(fromNanos);
        recentPauses.replaceAll(pause -> new Pause(pause.startNanos(), pause.doubtEndNanos() + lengthNanos));
        long doubtEndNanos = toNanos + Math.min(lengthNanos, MAX_RETRANSMISSION_NANOS) + TRANSIT_NANOS;
        if (recentPauses.stream().allMatch(pause -> doubtEndNanos - pause.doubtEndNanos() > 0)) {
            recentPauses.add(new Pause(fromNanos, doubtEndNanos));
        }
    }

    private void forgetDoubtsBefore(long nanos) {
        recentPauses.removeIf(pause -> pause.doubtEndNanos() - nanos < 0);
    }

    /** Notes that the outcome has just come, whatever it is, and stops watching for pauses. Further calls do nothing. */
    public void stop() {
        long now = pauses.check();
        pauses.remove(listener);
        synchronized (this) {
            if (!isStopped) {
                isStopped = true;
                forgetDoubtsBefore(now);
                pausedSinceNanos = recentPauses.stream()
                        .mapToLong(pause -> withinWait(pause.startNanos()))
                        .findFirst();
                long earliestNanos =
                        recentPauses.isEmpty() ? now : recentPauses.get(0).startNanos();
                leaseStartNanos = withinWait(earliestNanos - TRANSIT_NANOS);
            }
        }
    }

    /** The nearest time at which the server can have granted the request. */
    private long withinWait(long nanos) {
        long longestWaitNanos = secondsRoundedUp(Math.max(0, waitEndNanos - sentNanos)) * SECOND_NANOS;
        return sentNanos + Math.min(Math.max(0, nanos - sentNanos), longestWaitNanos);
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
        long now = pauses.clock.nanoTime();
        return !remaining().isZero() && now - pausedSinceNanos.orElse(now) <= leaseNanos / 2;
    }

    /** Is loaded only by programs that make estimates themselves. */
    private static final class SharedWatch {
        static final PauseWatch PAUSES = new PauseWatch(new SystemScheduler());
    }
}
