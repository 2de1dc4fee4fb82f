package io.ticketing.lock;

import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Writes log messages in order on a callback thread. A logger can block, for example on a full pipe. On the connection's thread that
 * would let grants grow old unnoticed, and on the timer's thread it would hold up the news of a lost lease. Safe for any thread.
 */
final class BackgroundLog {
    /** While the logger blocks, further messages are dropped. */
    private static final int MAX_QUEUED = 1_024;

    private final Scheduler scheduler;
    private final Queue<Runnable> queued = new ArrayDeque<>();
    private boolean isWriting;

    BackgroundLog(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    synchronized void write(Runnable logStatement) {
        if (queued.size() < MAX_QUEUED) {
            queued.add(logStatement);
        }
        if (!isWriting) {
            isWriting = true;
            scheduler.callBack(this::writeQueued);
        }
    }

    private void writeQueued() {
        Runnable statement = next();
        try {
            while (statement != null) {
                statement.run();
                statement = next();
            }
        } finally {
            // A logger that has thrown must not silence the messages after it.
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
