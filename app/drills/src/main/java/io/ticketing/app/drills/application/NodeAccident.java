package io.ticketing.app.drills.application;

import io.ticketing.app.operations.state.NodeState;

/**
 * The failure of one of the drill's nodes that no fault has caused, such as a kill for lack of memory.
 *
 * @param atNanos the value of {@link System#nanoTime} when the drill noticed it
 * @param what what the node did, in English and without a subject, such as "exited with code 137"
 * @param output the node's reason for stopping or its last messages, or why it could not be started again
 * @param isRestarted false if the node stayed down
 */
public record NodeAccident(int node, long atNanos, String what, String output, boolean isRestarted) {
    /** Says what happened to which node, and what the drill did. */
    public String sentence() {
        return sentence("");
    }

    String sentence(String when) {
        return "Node " + NodeState.nameOf(node) + " " + what + when + ", which no fault explains. "
                + (isRestarted ? "The drill started it again." : "It stayed down.");
    }
}
