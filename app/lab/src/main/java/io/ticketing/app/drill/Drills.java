package io.ticketing.app.drill;

/** Runs drills, one at a time. Only {@link #close} blocks. */
public interface Drills extends AutoCloseable {
    /** Returns the controls of the local cluster. */
    Lab lab();

    /** Returns the results of all drills, including those of faults injected through the {@link Lab}. */
    DrillResults results();

    /** Starts a drill. If another drill is running, the listener is notified of a failure. */
    void start(DrillRequest request, DrillListener listener);

    /** Confirms the step that the drill is waiting for, either as permitted or as done. */
    void confirmStep();

    /**
     * Stops the running drill and, on the local cluster, undoes its fault. The listener is notified when that is done.
     */
    void stop();

    /** Stops the running drill and waits a few seconds at most for it to end. */
    @Override
    void close();
}
