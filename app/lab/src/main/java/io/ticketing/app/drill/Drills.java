package io.ticketing.app.drill;

/** Runs drills, one at a time. Every call returns at once but {@link #close}. */
public interface Drills extends AutoCloseable {
    /** Begins one; while another runs, it fails. */
    void start(DrillOrder order, DrillListener listener);

    /** What the drill waits for may be done now, or is done. */
    void sign();

    /** Ends the one that runs, and the nodes that were started for it; the listener hears when that is done. */
    void stop();

    /** The same, and waits for it, for some seconds at most. */
    @Override
    void close();
}
