package io.ticketing.lock;

import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Writes log messages in order on a background thread, because a logger can block, for example on a full pipe. Blocking
 * the I/O thread would let leases run down before their grants are read, and blocking the timer thread would delay the
 * callbacks for lost leases. This class is thread-safe.
 */
final class BackgroundLog {
    /** Limits the queue while the logger blocks. Further messages are only counted. */
    private static final int MAX_QUEUED = 1_024;

    private final Scheduler scheduler;
    private final Logger logger;
    private final Queue<Runnable> queued = new ArrayDeque<>();
    private boolean isWriting;
    private long dropped;

    /** Creates a log that tells this logger how many messages it had to drop. */
    BackgroundLog(Scheduler scheduler, Logger logger) {
        this.scheduler = scheduler;
        this.logger = logger;
    }

    synchronized void write(Runnable logStatement) {
        if (queued.size() < MAX_QUEUED) {
            queued.add(logStatement);
        } else if (dropped++ == 0) {
            queued.add(this::warnOfDropped);
        }
        if (!isWriting) {
            isWriting = true;
            scheduler.callBack(this::writeQueued);
        }
    }

    private void warnOfDropped() {
        long count;
        synchronized (this) {
            count = dropped;
            dropped = 0;
        }
        logger.warn("Messages came faster than this logger could write them. Messages left out: {}.", count);
    }

    private void writeQueued() {
        Runnable statement = next();
        try {
            while (statement != null) {
                statement.run();
                statement = next();
            }
        } finally {
            // If the logger threw an exception, continue with the remaining messages.
            if (statement != null) {
                scheduler.callBack(this::writeQueued);
            }
        }
    }

    private synchronized @Nullable Runnable next() {
        isWriting = !queued.isEmpty();
        return queued.poll();
    }
}
