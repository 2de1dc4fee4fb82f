package io.ticketing.app.drills.run;

import io.ticketing.app.drills.results.DrillResults;

/**
 * Runs failover drills, one at a time. A drill injects a fault under load and measures what clients see. Only
 * {@link #close} blocks.
 */
public interface Drills extends AutoCloseable {
    /** Returns the controls of the local cluster. */
    Lab lab();

    /**
     * Returns the results of all drills, including the measurements of single faults that the user injected into the
     * local cluster.
     */
    DrillResults results();

    /** Starts a drill. If another drill is running, the listener is notified of a failure. */
    void start(DrillRequest request, DrillListener listener);

    /**
     * Tells the waiting drill that the operator has permitted the transfer of leadership, or has performed the
     * requested manual step.
     */
    void confirmStep();

    /**
     * Stops the running drill and, on the local cluster, undoes its fault. The drill's listener is notified when that
     * is done.
     */
    void stop();

    /** Stops the running drill and waits a few seconds at most for it to end. */
    @Override
    void close();
}
