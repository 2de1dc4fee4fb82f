package io.ticketing.app.scenario;

import java.util.HashMap;
import java.util.Map;

/** Numbers the requests of each actor's connection, as wire 0.4 wants it: from 1, rising. */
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

    /** The actor's next connection counts from 1 again. */
    void forget(String actor) {
        last.remove(actor);
    }
}
