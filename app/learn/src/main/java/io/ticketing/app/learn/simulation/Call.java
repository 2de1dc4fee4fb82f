package io.ticketing.app.learn.simulation;

import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.Party;
import io.ticketing.app.learn.simulation.scene.SceneEvent.Fate;
import java.util.function.Consumer;

/** One request of a client, from when it is sent until its reply arrives. */
final class Call {
    final VirtualClient client;
    final Party peer;
    final Content request;

    /** Makes the peer process the request. */
    final Consumer<Call> handler;

    Fate replyFate;

    /** The server's time from which the client counts a lease: when it sent the request, plus its time in the queue. */
    long leaseStartNanos;

    boolean isLost;

    Call(VirtualClient client, Party peer, Content request, Consumer<Call> handler, Fate replyFate, long sentNanos) {
        this.client = client;
        this.peer = peer;
        this.request = request;
        this.handler = handler;
        this.replyFate = replyFate;
        this.leaseStartNanos = sentNanos;
    }

    boolean isToService() {
        return peer instanceof Party.Node;
    }
}
