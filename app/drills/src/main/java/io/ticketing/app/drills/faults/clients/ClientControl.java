package io.ticketing.app.drills.faults.clients;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Injects faults into clients and reports on their traffic. No method blocks, and all are thread-safe. */
public interface ClientControl {
    /** Lets a fault wait for its event, and returns the fault's id. */
    int inject(FaultOrder order);

    /** Returns the present state of the fault with this id. */
    InjectedFault fault(int id);

    /**
     * Withdraws a fault that has not hit yet, resumes what it paused, or ends its refusal of acquires. A delayed reply
     * stays delayed.
     */
    void undo(int id);

    /** Starts to count events, and returns whether this one has happened since. It replaces the previous watch. */
    BooleanSupplier watch(ClientEvent event);

    /** Returns whether a client has connected, sent a request, awaited a reply or held a lock since this instant. */
    boolean wasActiveSince(long nanos);

    /** Returns the longest lease that a client has asked for; zero before the first acquire. */
    Duration longestLease();

    /** Returns the longest wait that a client has asked for. */
    Duration longestWait();

    /** Returns what has happened so far. It copies the whole record, so call it at most a few times a second. */
    ClientActivity activity();

    /** Records that a node is about to be killed. The relay cannot tell which side closes a connection. */
    void noteKill(int node);
}
