package io.ticketing.app.learn.simulation.scene;

/** Something that the stage animates and the sequence diagram records. */
public sealed interface SceneEvent {
    /**
     * A message moves.
     *
     * @param wasDelayed whether it starts where an earlier event left it in the network, instead of at its sender
     */
    record Travel(Message message, boolean wasDelayed, Fate fate) implements SceneEvent {}

    /** Time passes on the server's clock, and nothing else happens meanwhile. */
    record TimePasses(long nanos) implements SceneEvent {}

    /** Something happens to a party without a message. */
    record Mark(Party party, Kind kind) implements SceneEvent {}

    /** Where a moving message ends. */
    enum Fate {
        DELIVERED,
        DELAYED,
        LOST
    }

    /** What a {@link Mark} says about its party. */
    enum Kind {
        QUEUED,
        LEASE_ENDED,
        PAUSED,
        RESUMED,
        DISCONNECTED,
        CRASHED,
        RESTARTED,
        CUT_OFF,
        RECONNECTED,
        ELECTED,
        STEPPED_DOWN
    }
}
