package io.ticketing.app.learn.simulation.scene;

/** The sender or the receiver of a message. */
public sealed interface Party {
    /** A program that uses locks. */
    record Client(String name) implements Party {}

    /** A node of a cluster, counted from 0. A single server is node 0. */
    record Node(int slot) implements Party {}

    /** The storage that a lock protects. */
    record Resource(String name) implements Party {}
}
