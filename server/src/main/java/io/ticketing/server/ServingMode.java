package io.ticketing.server;

import io.ticketing.observer.proto.Welcome;
import io.ticketing.server.config.Listener;
import io.ticketing.server.frontend.ServerWire;
import io.ticketing.server.loop.LockService;
import io.ticketing.server.observer.NodeFacts;
import io.ticketing.server.raft.RaftNode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** What differs between the three ways to run a server. Called by one thread, but for what says otherwise. */
interface ServingMode {
    /** The loop behind the listeners, from any thread. */
    LockService loop();

    /** Called on the loop. */
    NodeFacts facts();

    /** Its end of the replicated log; empty without one, and unless it is open. From any thread. */
    Optional<RaftNode> log();

    /** The wire of a listener. */
    ServerWire wireOf(Listener listener);

    /** Tells an observer where this server and its like are; from any thread. */
    void introduce(Welcome.Builder welcome, List<Listener> own, Optional<String> ownObserver, boolean tls);

    /** Does what must be done before clients and observers can connect. The exception has a sentence for people. */
    void beforePortsOpen() throws IOException;

    /** Does what must wait until they can. The exception has a sentence for people. */
    void afterPortsOpen() throws IOException;

    /** Leaves to others what others can do, before the ports close. Waits for that a few seconds at most. */
    void handOverLeadership();

    /** When the ports are closed. */
    void close();

    /** Completes, with a sentence for people, if the server cannot go on and must be closed. */
    CompletionStage<String> broken();
}
