package io.ticketing.app.scenario;

import io.ticketing.app.world.SentRequest;
import java.util.HashMap;
import java.util.Map;

/** Numbers the requests on each scenario client's connection upwards from 1, as protocol version 0.4 requires. */
final class RequestNumbers {
    private final Map<String, Long> last = new HashMap<>();

    SentRequest.Acquire acquire(Step.Acquire step, long usualOwner) {
        return new SentRequest.Acquire(
                step.actor(),
                next(step.actor()),
                step.keys(),
                step.owner().orElse(usualOwner),
                step.waitSeconds(),
                step.leaseSeconds());
    }

    SentRequest.Release release(Step.Release step, long token) {
        return new SentRequest.Release(step.actor(), next(step.actor()), step.keys(), token);
    }

    private long next(String actor) {
        return last.merge(actor, 1L, Long::sum);
    }

    /** Resets the numbering, so that the requests on this client's next connection start at 1. */
    void forget(String actor) {
        last.remove(actor);
    }
}
