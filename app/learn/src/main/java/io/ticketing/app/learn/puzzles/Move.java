package io.ticketing.app.learn.puzzles;

/** One decision of the scheduler. */
public sealed interface Move {
    /** Lets time pass; {@link Game#secondsToPass} says how much. */
    record PassTime() implements Move {}

    /** Acts on a client's program or on its message. A program has at most one message under way. */
    record OnProgram(String client, Action action) implements Move {}

    /** What the scheduler can do to one program. */
    enum Action {
        /** Runs the next line, whose request and reply arrive at once. */
        STEP,
        /** Runs the next line, and holds up its request in the network. */
        DELAY_REQUEST,
        /** Runs the next line, and loses its request. */
        DROP_REQUEST,
        /** Delivers the delayed request or reply. */
        DELIVER,
        /** Delivers the delayed request, and holds up the reply to it. */
        DELAY_REPLY,
        /** Loses the delayed request or reply. */
        DROP_DELAYED,
        PAUSE,
        RESUME
    }
}
