package io.ticketing.app.scenario;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** One step of a scenario. */
public sealed interface Step {
    /** Returns the step's line number and explanatory texts. */
    Note note();

    /** Returns everything that the step must cause, such as grants and timeouts, in order. */
    List<Expectation> expected();

    /**
     * The data that every kind of step has.
     *
     * @param line the line in the file, counted from 1
     * @param ask the question to show before the step; may be empty
     * @param say the explanation; may be empty
     */
    record Note(int line, String ask, String say) {}

    /**
     * Acquires a lock.
     *
     * @param actor the name of the client that sends the request
     * @param owner the unsigned owner id; if empty, the client's default is used
     * @param waitSeconds the wait, 0..65535
     * @param leaseSeconds the lease, 1..65535
     * @param as a name by which later steps can refer to the granted token
     */
    record Acquire(
            Note note,
            String actor,
            KeySet keys,
            OptionalLong owner,
            int waitSeconds,
            int leaseSeconds,
            Optional<String> as,
            List<Expectation> expected)
            implements Step {}

    /** Releases a lock. */
    record Release(Note note, String actor, KeySet keys, TokenChoice token, List<Expectation> expected)
            implements Step {}

    /**
     * Advances the time.
     *
     * @param lateTimers whether the server's timers have not fired yet when the step ends
     * @param paused the client whose program is paused from now until its next step
     */
    record Pass(Note note, long millis, boolean lateTimers, Optional<String> paused, List<Expectation> expected)
            implements Step {}

    /** Advances the time until every request of the named client is answered. */
    record Await(Note note, String actor, List<Expectation> expected) implements Step {}

    /** Closes the named client's connection. The client may connect again later. */
    record Disconnect(Note note, String actor, List<Expectation> expected) implements Step {}

    /**
     * Writes to a resource. With {@code fencing}, the resource rejects any token lower than the highest that it has
     * seen.
     */
    record Write(Note note, String actor, String resource, TokenChoice token, boolean fencing, boolean accepted)
            implements Step {
        @Override
        public List<Expectation> expected() {
            return List.of();
        }
    }

    /** Checks the state of a key. An empty {@code Optional} means that this property is not checked. */
    record Check(Note note, Key key, Optional<String> holder, Optional<List<String>> waiters, Optional<Boolean> expired)
            implements Step {
        @Override
        public List<Expectation> expected() {
            return List.of();
        }
    }
}
