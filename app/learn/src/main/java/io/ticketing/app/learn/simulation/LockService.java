package io.ticketing.app.learn.simulation;

import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.NodeState;
import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.app.learn.simulation.scene.SceneEvent;
import java.util.List;

/** A single server or a cluster on a virtual clock. It reports what it does to the {@link Listener} that it was given. */
public interface LockService {
    /** Receives what a service does. The world itself shows the passing of time and the clients' messages. */
    interface Listener {
        /** Reports an outcome that a step can expect. If it is a reply, the node sends it after the next show. */
        void decided(int slot, StepEffect effect);

        /** Answers a request without an outcome, because the node is not the leader, or no longer. */
        void declined(int slot, SentRequest request, Content reply);

        /**
         * Shows the service's present state together with these events, which may be none. A service calls this
         * whenever it has changed visibly, before its time goes on.
         */
        void show(List<SceneEvent> events);

        /** Returns an id for a message between nodes. */
        long nextMessageId();
    }

    /** Returns the time since the start. */
    long nowNanos();

    /** Hands a request to a node that is not down, and does everything that follows without a timer. */
    void receive(int slot, SentRequest request);

    /** Closes a client's connections. */
    void disconnect(String actor);

    /** Advances the time and fires each timer when it is due. */
    void pass(long nanos);

    /** Returns the time of the next timer, or {@link Long#MAX_VALUE} if there is none. */
    long nextDueNanos();

    List<NodeState> nodes();

    /** Returns the keys that are held or awaited on the single server or the newest leader, in byte order. */
    List<ScenarioKey> keys();

    /** A service of several nodes. */
    interface Cluster extends LockService {
        /** Does this to a node and shows it. The caller makes sure that it changes the node's state. */
        void apply(NodeAction action, int slot);
    }
}
