package io.ticketing.server.loop;

import java.util.concurrent.Executor;

/** A single thread that runs tasks in order of submission, and can schedule tasks for later. */
public interface LoopThread extends Executor {
    /** Runs the task on this thread after the delay, which must not be negative, unless it is cancelled first. */
    Scheduled schedule(Runnable task, long delayNanos);

    /** A handle for a scheduled task. */
    interface Scheduled {
        /** Cancels the task. Call it only on the loop thread. */
        void cancel();
    }
}
