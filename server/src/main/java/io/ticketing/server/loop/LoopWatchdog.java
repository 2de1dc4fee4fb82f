package io.ticketing.server.loop;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Detects that the thread which handles locks has stopped running tasks. It counts checks rather than elapsed time, so
 * that a pause of the whole process is not mistaken for a hang. Call {@link #check} from one other thread.
 */
public final class LoopWatchdog {
    public static final Duration CHECK_EVERY = Duration.ofMillis(250);

    /** After this long without an answer, a server is not live, and a leader gives up the lead. */
    public static final Duration HUNG_AFTER = Duration.ofSeconds(10);

    /** After this long without an answer, a server exits. */
    public static final Duration LOST_AFTER = Duration.ofSeconds(30);

    /** A disk that is this slow may be what the thread waits for. */
    private static final Duration EXCUSING_FLUSH = Duration.ofSeconds(2);

    private final Executor loop;
    private final AtomicBoolean isAsking = new AtomicBoolean();
    private Duration silence = Duration.ZERO;

    /** The state of the thread. */
    public enum Verdict {
        RUNNING,
        HUNG,
        LOST
    }

    public LoopWatchdog(Executor loop) {
        this.loop = loop;
    }

    /**
     * Performs one check. The caller must wait for {@link #CHECK_EVERY} between two checks, and must not catch up.
     *
     * @param flush how long the server's disk now takes to flush, or zero if it needs none
     */
    public Verdict check(Duration flush) {
        if (isAsking.compareAndSet(false, true)) {
            silence = Duration.ZERO;
            loop.execute(() -> isAsking.set(false));
        } else if (flush.compareTo(EXCUSING_FLUSH) < 0) {
            silence = silence.plus(CHECK_EVERY);
        }
        if (silence.compareTo(HUNG_AFTER) < 0) {
            return Verdict.RUNNING;
        }
        return silence.compareTo(LOST_AFTER) < 0 ? Verdict.HUNG : Verdict.LOST;
    }
}
