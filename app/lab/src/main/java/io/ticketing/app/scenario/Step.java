package io.ticketing.app.scenario;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** One step of a scenario. */
public sealed interface Step {
    /** Where it stands, and what it is for. */
    Note note();

    /** What it must bring about, in order, and nothing else. */
    List<Expectation> expected();

    /**
     * What every step has.
     *
     * @param line in its file, from 1
     * @param ask the question before it; may be empty
     * @param say the explanation; may be empty
     */
    record Note(int line, String ask, String say) {}

    /**
     * Asks for a lock.
     *
     * @param owner unsigned; the actor's own where none is named
     * @param waitSeconds 0..65535
     * @param leaseSeconds 1..65535
     * @param as names the token that it gets, now or later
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

    /** Gives a lock back. */
    record Release(Note note, String actor, KeySet keys, TokenChoice token, List<Expectation> expected)
            implements Step {}

    /**
     * Time goes by.
     *
     * @param lateTimers whether the server's timers have not fired yet at its end
     * @param paused the actor whose program stands still from now until its next step
     */
    record Pass(Note note, long millis, boolean lateTimers, Optional<String> paused, List<Expectation> expected)
            implements Step {}

    /** Time goes by until every request of the actor is answered. */
    record Await(Note note, String actor, List<Expectation> expected) implements Step {}

    /** The actor's connection closes; it may open another one. */
    record Disconnect(Note note, String actor, List<Expectation> expected) implements Step {}

    /** A write to a resource, which with {@code fencing} refuses every token lower than the highest it has seen. */
    record Write(Note note, String actor, String resource, TokenChoice token, boolean fencing, boolean accepted)
            implements Step {
        @Override
        public List<Expectation> expected() {
            return List.of();
        }
    }

    /** Looks at a key. What is not named is not looked at. */
    record Check(Note note, Key key, Optional<String> holder, Optional<List<String>> waiters, Optional<Boolean> expired)
            implements Step {
        /** How a scenario names the holder of a key that nobody holds. */
        public static final String NOBODY = "nobody";

        @Override
        public List<Expectation> expected() {
            return List.of();
        }
    }
}
