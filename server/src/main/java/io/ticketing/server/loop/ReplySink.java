package io.ticketing.server.loop;

import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Requester;

/** The way back to one connection. Called on the loop only. */
public interface ReplySink {
    /** The answer to a request of this connection. Written, not yet sent. */
    void reply(Effect.Reply reply);

    /**
     * A request of this connection is not carried out here. Written, not yet sent.
     *
     * @param isAcquire or a release
     */
    void notServed(Requester requester, boolean isAcquire, NotServed why);

    /** A request of this connection may have been carried out, and its answer will come later or never. */
    default void mayHaveServed() {}

    /** Another node leads now. Written, not yet sent. */
    void leaderIs(int slot);

    /** Sends what was written since the last call. Called once for each batch of commands that had a reply for it. */
    void flush();
}
