package io.ticketing.server;

import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.Listener;
import io.ticketing.server.frontend.ServerWire;
import io.ticketing.server.loop.AbstractLockLoop;
import io.ticketing.server.observer.RaftStatusSource;
import io.ticketing.server.raft.RaftNode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The behaviour that differs between the three ways to run a server: in memory, with a data directory, or in a cluster.
 * Unless a method says otherwise, only the thread that starts and stops the server calls it.
 */
interface ServingMode {
    /** Returns the loop that handles the lock requests of all client ports. Any thread may call this. */
    AbstractLockLoop loop();

    /**
     * Returns the object that reports this server's Raft role and log progress. Use the result only on the loop thread.
     */
    RaftStatusSource facts();

    /** Returns the Raft log, or empty if the server has none or it is not open. Any thread may call this. */
    Optional<RaftNode> log();

    /** Returns the protocol implementation for a client port. */
    ServerWire wireOf(Listener listener);

    /**
     * Adds the server's mode (single or cluster) and the addresses of all nodes to the welcome message for an observer.
     * Any thread may call this.
     */
    void addNodeAddresses(Welcome.Builder welcome, List<Listener> own, Optional<String> ownObserver, boolean tls);

    /**
     * Runs the startup steps that must finish before lock clients and observers can connect.
     *
     * @throws IOException with a message for the user
     */
    void beforePortsOpen() throws IOException;

    /** Notes the addresses that the server has bound, if it has an observer port. */
    default void observedAt(HostPort observer, List<Listener> own) {}

    /**
     * Runs the startup steps that need the ports to be open.
     *
     * @throws IOException with a message for the user
     */
    void afterPortsOpen() throws IOException;

    /**
     * Stops deciding requests, sends the replies that are on their way through the log, and moves a cluster's
     * leadership. It is called before the ports close, and blocks for some seconds at most.
     */
    void prepareToStop();

    /** Closes the log, if there is one. It is called after the server has stopped accepting connections. */
    void close();

    /** Returns a future that completes with a message for the user if the server has failed and must be closed. */
    CompletionStage<String> broken();

    /** See {@link TicketingServer#isUnsafeToRestart}. */
    default boolean isUnsafeToRestart() {
        return false;
    }
}
