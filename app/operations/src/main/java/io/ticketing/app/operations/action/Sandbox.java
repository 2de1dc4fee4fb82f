package io.ticketing.app.operations.action;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.problem.Problem;

/** Runs an embedded server or a cluster on this machine, for demos and teaching. */
public interface Sandbox extends AutoCloseable {
    /** Starts the embedded server unless it is already running, optionally with a demo load. */
    Start start(boolean withLoad);

    /**
     * Starts 3 or 5 nodes as local processes unless they are already running. It waits until they serve requests,
     * because the console would otherwise show them as lost.
     */
    Start startCluster(Intent.StartLocalCluster wanted);

    /** Stops the demo load, the embedded server and the nodes. */
    @Override
    void close();

    /** The result of starting a server or a cluster. */
    sealed interface Start {
        /** The server or cluster is running, and {@code target} has its addresses. */
        record Running(Target target) implements Start {}

        /** The server or cluster could not be started. */
        record Failed(Problem problem) implements Start {}
    }
}
