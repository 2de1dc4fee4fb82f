package io.ticketing.app.drill;

/** Runs drills, one at a time. Every call returns at once but {@link #close}. */
public interface Drills extends AutoCloseable {
    /** The cluster on this machine. */
    Lab lab();

    /** What all drills came to, also the faults of the lab. */
    DrillResults results();

    /** Begins one; while another runs, it fails. */
    void start(DrillOrder order, DrillListener listener);

    /** What the drill waits for may be done now, or is done. */
    void sign();

    /** Ends the one that runs, and its fault in the lab; the listener hears when that is done. */
    void stop();

    /** The same, and waits for it, for some seconds at most. */
    @Override
    void close();
}
