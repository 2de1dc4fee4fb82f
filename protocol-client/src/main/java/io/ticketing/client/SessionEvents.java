package io.ticketing.client;

import io.ticketing.protocol.WireVersion;
import java.time.Duration;
import java.util.List;

/** The callbacks through which a connection reports to its client. They run on the client's event loop. */
interface SessionEvents {
    /** Called when the handshake has finished. */
    void ready(Session session, WireVersion wire);

    /**
     * Called when the node did not execute the request because the node is inactive or knows no leader. The request can
     * be retried.
     */
    void notServed(PendingRequest pending, Refusal refusal);

    /** Called when the node did not execute the request and named the leader instead. */
    void moved(PendingRequest pending, SessionEnd.Redirected redirected);

    /** Called when the node does not know whether it has executed the release. */
    default void undecided(PendingRelease release, Refusal refusal) {}

    /**
     * Called for a grant that no caller receives. Without this release, its keys stay held until the lease ends.
     *
     * @param lease the longest lease that the grant can have
     */
    default void unwantedGrant(ReleaseRequest release, Duration lease) {}

    /** Called when the node announces a new leader. The session stays open. */
    void leaderChanged(NodeName leader);

    /** Called when the node serves a request for the first time on this connection, which shows that it is the leader. */
    default void firstServed() {}

    /**
     * Called when the connection has ended or could not be established.
     *
     * @param unanswered the requests that were sent and got no reply
     */
    void ended(SessionEnd end, List<PendingRequest> unanswered);
}
