package io.ticketing.lock;

import io.ticketing.client.ConnectionState;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs outages of the service, which callers that are waiting for a lock would otherwise not notice. It is given one
 * sample of the connection state each second, by one thread at a time. A reconnect or a failover that takes less than
 * half a second is not logged.
 */
final class OutageLog {
    private static final Logger LOG = LoggerFactory.getLogger(Locks.class);
    private static final int SAMPLES_TO_BE_SURE = 2;
    private static final int SAMPLES_BETWEEN_WARNINGS = 60;
    private static final String NO_REASON = "";

    /**
     * Requests that are last resent this soon after a problem was first seen indicate a short failover, and not an
     * outage.
     */
    private static final long FAILOVER_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Scheduler scheduler;
    private final BackgroundLog log;
    private final AtomicBoolean wasResent = new AtomicBoolean();
    private volatile long lastResendNanos;
    private long firstBadSampleNanos;
    private boolean wasConnected = true;
    private int badSamples;
    private int goodSamplesInARow;
    private String reason = NO_REASON;
    private volatile boolean isOngoing;

    OutageLog(Scheduler scheduler, BackgroundLog log) {
        this.scheduler = scheduler;
        this.log = log;
    }

    /**
     * Records that a request was resent. A cluster without a leader still accepts connections, so resends are the only
     * sign of that outage. Any thread may call this method.
     */
    void noteResend() {
        lastResendNanos = scheduler.nanoTime();
        wasResent.set(true);
    }

    /**
     * Processes the connection state, which is sampled once a second. Returns whether there may be an outage, in which
     * case sampling must continue.
     */
    boolean sample(ConnectionState state, int waitingCallers) {
        boolean isResending = wasResent.getAndSet(false);
        boolean isConnected = state instanceof ConnectionState.Connected;
        boolean isReconnected = isConnected && !wasConnected;
        wasConnected = isConnected;
        if (isConnected && isResending && (isReconnected || isEndOfFailover())) {
            // Every reconnect resends its requests, so this sample neither confirms nor rules out an outage.
            return true;
        }
        if (state instanceof ConnectionState.Closed || state instanceof ConnectionState.Rejected) {
            forget();
        } else if (isResending || !isConnected) {
            noteReason(state);
            bad(waitingCallers);
        } else if (++goodSamplesInARow >= SAMPLES_TO_BE_SURE) {
            if (badSamples >= SAMPLES_TO_BE_SURE) {
                int seconds = badSamples;
                log.write(() -> LOG.info("The lock service is available again after about {} s.", seconds));
            }
            forget();
        }
        isOngoing = badSamples >= SAMPLES_TO_BE_SURE && goodSamplesInARow == 0;
        return badSamples > 0;
    }

    /** Returns whether the last check of the connection confirmed an outage. Any thread may call this method. */
    boolean isOngoing() {
        return isOngoing;
    }

    private void noteReason(ConnectionState state) {
        if (state instanceof ConnectionState.Waiting waiting) {
            reason = waiting.reason();
        } else if (state instanceof ConnectionState.Connected connected) {
            reason = connected.address()
                    + " accepts connections but serves no requests. Its cluster may have no leader.";
        } else if (state instanceof ConnectionState.Connecting connecting && reason.equals(NO_REASON)) {
            reason = connecting.address() + " has not answered yet.";
        }
    }

    private boolean isEndOfFailover() {
        return badSamples == 1 && lastResendNanos - firstBadSampleNanos < FAILOVER_NANOS;
    }

    private void bad(int waitingCallers) {
        goodSamplesInARow = 0;
        if (badSamples == 0) {
            firstBadSampleNanos = scheduler.nanoTime();
        }
        if (++badSamples % SAMPLES_BETWEEN_WARNINGS == SAMPLES_TO_BE_SURE) {
            int seconds = badSamples;
            String why = reason;
            log.write(() -> LOG.warn(
                    "The lock service has been unavailable for about {} s. {} The client keeps trying; callers that wait for a"
                            + " lock: {}.",
                    seconds,
                    why,
                    waitingCallers));
        }
    }

    private void forget() {
        badSamples = 0;
        goodSamplesInARow = 0;
        reason = NO_REASON;
    }
}
