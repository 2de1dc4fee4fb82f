package io.ticketing.app.learn.simulation;

import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.protocol.KeySet;
import java.util.HashMap;
import java.util.Map;

/** Numbers the requests on each scenario client's connection upwards from 1, as protocol version 0.4 requires. */
public final class RequestNumbers {
    private final Map<String, Long> last = new HashMap<>();

    public SentRequest.Acquire acquire(String actor, Content.Acquire acquire, long owner) {
        return new SentRequest.Acquire(
                actor, next(actor), acquire.keys(), owner, acquire.waitSeconds(), acquire.leaseSeconds());
    }

    public SentRequest.Release release(String actor, KeySet keys, long token) {
        return new SentRequest.Release(actor, next(actor), keys, token);
    }

    private long next(String actor) {
        return last.merge(actor, 1L, Long::sum);
    }

    /** Resets the numbering, so that the requests on this client's next connection start at 1. */
    public void forget(String actor) {
        last.remove(actor);
    }
}
