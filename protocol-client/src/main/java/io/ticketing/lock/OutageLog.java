package io.ticketing.lock;

import io.ticketing.client.ConnectionState;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs that the service is unavailable, because callers who wait through an outage hear nothing else of it. It gets one sample of the
 * connection each second, from one thread at a time. A reconnect or a failover that is over within half a second is not logged.
 */
final class OutageLog {
    private static final Logger LOG = LoggerFactory.getLogger(Locks.class);
    private static final int SAMPLES_TO_BE_SURE = 2;
    private static final int SAMPLES_BETWEEN_WARNINGS = 60;
    private static final String NO_REASON = "";

    /** Resends that end this soon after the first bad sample belong to one short failover that spans the sample. */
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

    /** A cluster without a leader accepts connections, so its outage shows only in requests that are sent again. Any thread. */
    void noteResend() {
        lastResendNanos = scheduler.nanoTime();
        wasResent.set(true);
    }

    /** Returns whether an outage may be going on, so that more samples are needed. */
    boolean sample(ConnectionState state, int waitingCallers) {
        boolean isResending = wasResent.getAndSet(false);
        boolean isConnected = state instanceof ConnectionState.Connected;
        boolean isReconnected = isConnected && !wasConnected;
        wasConnected = isConnected;
        if (isConnected && isResending && (isReconnected || isEndOfFailover())) {
            // Every reconnect sends its requests again, so this sample tells nothing either way.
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

    /** Whether the last sample confirmed an outage. Any thread. */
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
