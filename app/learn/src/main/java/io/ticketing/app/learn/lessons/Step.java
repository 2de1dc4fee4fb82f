package io.ticketing.app.learn.lessons;

import io.ticketing.app.learn.simulation.NodeAction;
import io.ticketing.app.learn.simulation.Route;
import io.ticketing.app.learn.simulation.Sending;
import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.NodeState;
import io.ticketing.app.learn.simulation.scene.SceneEvent.Fate;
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
    default List<Expectation> expected() {
        return List.of();
    }

    /** Returns false if a resource must reject a read or a write in this step. */
    default boolean accepted() {
        return true;
    }

    /** A step in which a client sends a request. */
    sealed interface Request extends Step {
        String actor();

        Route route();
    }

    /** A request to the lock service. */
    sealed interface LockRequest extends Request {
        KeySet keys();

        Sending sending();

        @Override
        default Route route() {
            return sending().route();
        }
    }

    /** A read or a write. */
    sealed interface ResourceRequest extends Request {
        String resource();

        TokenChoice token();

        /** Returns whether the resource rejects a token lower than the highest that it has seen. */
        boolean fencing();
    }

    /** A step that only checks the state, and changes nothing. */
    sealed interface Assertion extends Step {}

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
            List<Expectation> expected,
            Sending sending)
            implements LockRequest {
        public Content.Acquire content() {
            return new Content.Acquire(keys, waitSeconds, leaseSeconds);
        }
    }

    /** Releases a lock. */
    record Release(Note note, String actor, KeySet keys, TokenChoice token, List<Expectation> expected, Sending sending)
            implements LockRequest {}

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

    /** Reads the value of a resource. */
    record Read(
            Note note, String actor, String resource, TokenChoice token, boolean fencing, boolean accepted, Route route)
            implements ResourceRequest {}

    /**
     * Writes to a resource.
     *
     * @param add what the client adds to the value that it has last read; empty if the resource has no value
     */
    record Write(
            Note note,
            String actor,
            String resource,
            TokenChoice token,
            boolean fencing,
            boolean accepted,
            OptionalLong add,
            Route route)
            implements ResourceRequest {}

    /**
     * Lets a delayed message arrive.
     *
     * @param reply what happens to the reply, if the message is a request
     */
    record Deliver(Note note, MessageChoice message, Fate reply, List<Expectation> expected, boolean accepted)
            implements Step {}

    /** Loses a delayed message. */
    record Drop(Note note, MessageChoice message) implements Step {}

    /** Pauses a client's program until it is resumed or takes its next step. */
    record Pause(Note note, String actor) implements Step {}

    /** Ends a client's pause. */
    record Resume(Note note, String actor) implements Step {}

    /** Crashes, restarts, cuts off or reconnects a node of the cluster. */
    record ChangeNode(Note note, NodeAction action, int slot, List<Expectation> expected) implements Step {}

    /** Checks the state of a key. An empty {@code Optional} means that this property is not checked. */
    record Check(Note note, Key key, Optional<String> holder, Optional<List<String>> waiters, Optional<Boolean> expired)
            implements Assertion {}

    /** Checks the value that a resource stores. */
    record CheckValue(Note note, String resource, long value) implements Assertion {}

    /** Checks the reply to a client's latest request. */
    record CheckClient(Note note, String actor, Heard heard) implements Assertion {}

    /** Checks the role that a node believes it has. */
    record CheckNode(Note note, int slot, NodeState.Role role) implements Assertion {}
}
