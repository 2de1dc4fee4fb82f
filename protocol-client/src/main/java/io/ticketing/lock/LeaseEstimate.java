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
 * Estimates how much of a grant's lease remains. Each acquire needs its own estimate, and {@link Locks} creates them
 * for you. If you use a {@link TicketingClient} directly, call {@link #start}, pass the estimate as the {@link WireTap}
 * of the acquire, and call {@link #stop} as soon as the outcome arrives. This class is thread-safe.
 *
 * <p>A reply does not say when the server granted the lock. The grant happened between the sending of the request and
 * the end of its wait. Within these bounds, the lease is assumed to start 250 ms before the grant arrived. If this
 * process was paused shortly before, the lease is counted from the start of that pause instead.
 *
 * <p>Three things cannot be detected and make the estimate too long: a network that delays a waiter's grant by more
 * than 250 ms, a pause during which all clocks of the machine stand still, and a stall of only the client's I/O thread,
 * for example in a callback or a logger.
 */
public final class LeaseEstimate implements WireTap {
    /** The time allowed for a grant to travel from the server. It also covers a pause that is too short to detect. */
    private static final long TRANSIT_NANOS = PauseWatch.MIN_PAUSE_NANOS;

    /** The longest time between two retransmissions of TCP on Linux. */
    private static final long MAX_RETRANSMISSION_NANOS = TimeUnit.SECONDS.toNanos(120);

    private final PauseWatch pauses;
    private final PauseWatch.Listener listener = this::paused;
    private final long leaseNanos;
    private final long waitEndNanos;

    /**
     * A period in which this process did not run. A grant that arrives before {@code doubtEndNanos} may have been made
     * during that period.
     */
    private record Pause(long startNanos, long doubtEndNanos) {}

    /**
     * The recent pauses of this process that may still have delayed a grant, oldest first. Each has a later
     * {@code doubtEndNanos} than the one before it.
     */
    private final List<Pause> recentPauses = new ArrayList<>();

    private long sentNanos;
    private boolean isStopped;
    private long leaseStartNanos;
    /** The start of the pause from which the lease is counted, if there is such a pause. */
    private OptionalLong pausedSinceNanos = OptionalLong.empty();

    private LeaseEstimate(PauseWatch pauses, int waitSeconds, int leaseSeconds) {
        this.pauses = pauses;
        this.leaseNanos = leaseSeconds * SECOND_NANOS;
        this.sentNanos = pauses.clock.nanoTime();
        this.waitEndNanos = sentNanos + waitSeconds * SECOND_NANOS;
        this.leaseStartNanos = sentNanos;
    }

    /**
     * Creates an estimate and starts to watch for pauses on a daemon thread. Call it just before you pass the request
     * to the client.
     */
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
     * Records a pause of this process. A suspended machine receives nothing, and the server's TCP doubles the interval
     * between retransmissions. A grant made during the pause can therefore arrive up to the pause's length after the
     * pause has ended; {@code doubtEndNanos} is the end of that period. Only time in which the process runs counts
     * towards the period. A later pause therefore extends the periods of earlier pauses by its own length only, so a
     * series of short pauses does not add up.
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

    /**
     * Records that the outcome has just arrived, and stops watching for pauses. Call it for every kind of outcome.
     * Further calls do nothing.
     */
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

    /** Clamps the instant to the period in which the server can have granted the request. */
    private long withinWait(long nanos) {
        long longestWaitNanos = secondsRoundedUp(Math.max(0, waitEndNanos - sentNanos)) * SECOND_NANOS;
        return sentNanos + Math.min(Math.max(0, nanos - sentNanos), longestWaitNanos);
    }

    /**
     * Returns the remaining lease, or zero if it has ended. Until {@link #stop} is called, the lease is counted from
     * {@link #start}.
     */
    public Duration remaining() {
        return Duration.ofNanos(Math.max(0, nanosToEnd()));
    }

    /** Returns the time until the lease ends, which is negative afterwards. */
    synchronized long nanosToEnd() {
        return leaseStartNanos + leaseNanos - pauses.clock.nanoTime();
    }

    /**
     * Returns whether it is safe to begin work under the grant. It returns false if the lease has ended, or if a pause
     * may have used up more than half of the lease. Release such a grant and acquire the lock again.
     */
    public synchronized boolean isUsable() {
        long now = pauses.clock.nanoTime();
        return !remaining().isZero() && now - pausedSinceNanos.orElse(now) <= leaseNanos / 2;
    }

    /**
     * Holds the shared detector of process pauses, which is created only when a program calls the public {@code start}
     * method.
     */
    private static final class SharedWatch {
        static final PauseWatch PAUSES = new PauseWatch(new SystemScheduler());
    }
}
