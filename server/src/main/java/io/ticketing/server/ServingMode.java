package io.ticketing.server;

import io.ticketing.observer.proto.Welcome;
import io.ticketing.server.config.Listener;
import io.ticketing.server.frontend.ServerWire;
import io.ticketing.server.loop.LockService;
import io.ticketing.server.metrics.LogFacts;
import io.ticketing.server.observer.NodeFacts;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** What differs between a single server and a node of a cluster. Called by one thread, but for what says otherwise. */
interface ServingMode {
    /** The loop behind the listeners, from any thread. */
    LockService loop();

    /** Called on the loop. */
    NodeFacts facts();

    /** How the log does; empty without one, and unless it is open. From any thread; may read the disk. */
    Optional<LogFacts> log();

    /** The wire of a listener. */
    ServerWire wireOf(Listener listener);

    /** Tells an observer where this server and its like are; from any thread. */
    void introduce(Welcome.Builder welcome, List<Listener> own, Optional<String> ownObserver, boolean tls);

    /** Begins to serve, when every port is open. What went wrong, as a sentence for people, or empty. */
    Optional<String> start();

    /** Leaves to others what others can do, before the ports close. Waits for that a few seconds at most. */
    void takeLeave();

    /** Decides nothing more. Called on the loop. */
    void stop();

    /** When the ports are closed. */
    void close();

    /** Completes, with a sentence for people, if the server cannot go on and must be closed. */
    CompletionStage<String> broken();
}
