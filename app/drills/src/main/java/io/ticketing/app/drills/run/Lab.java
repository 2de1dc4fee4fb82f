package io.ticketing.app.drills.run;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.faults.clients.ClientFault;
import java.util.Optional;

/**
 * Controls the local cluster that this process has started, which is the only cluster whose nodes it can make fail. No
 * method blocks.
 */
public interface Lab {
    LabStatus status();

    /**
     * Injects a fault into a node and measures what clients see. The fault lasts until it is undone. The exception is
     * {@link Fault#SIGTERM}, which restarts the node and ends all the node's faults.
     */
    void inject(PlacedFault fault);

    void undo(PlacedFault fault);

    /** Returns the addresses for the user's application, what its clients did, and which faults were clicked. */
    ApplicationStatus application();

    /** Injects a fault into the user's client with this id. Most faults first wait for the client's next grant. */
    void inject(ClientFault fault, int client);

    /** Withdraws a client's fault that still waits, or resumes the process that it paused. */
    void undoClientFault(int faultId);

    /** Returns what the player of a plan needs of the cluster, if one runs. */
    Optional<LabControls> controls();

    /** Stops the nodes and deletes their data. */
    void stop();
}
